// Adds undo, and stores answers until they are delivered. Forms also work without it. ES5, for old
// phones.
(function () {
  /**
   * @typedef {object} Answer
   * @property {string} to the path that it is posted to
   * @property {string} body
   * @property {string} says its words for the user
   * @property {string | null} sms the same answer as a text message, if there is one
   * @property {boolean} plain it is an ordinary form, and answers no case
   */
  /** @typedef {[string, string | (() => void)]} Way a label, and a link or a button's action */

  /** @type {(id: string) => any} */
  function $(id) {
    return document.getElementById(id);
  }
  /** @type {(e: Element, name: string) => string | null} */
  function data(e, name) {
    return e.getAttribute('data-' + name);
  }
  /** @type {<T>(list: ArrayLike<T>, f: (item: T) => void) => void} */
  function each(list, f) {
    [].forEach.call(list, f);
  }

  var token = data(document.body, 'token') || '';
  var bar = $('bar');
  /** @type {Answer[]} those that the phone could not store */
  var unsaved = [];
  /** @type {EventTarget | null} */
  var tapped;
  var timer = 0;
  var busy = false;
  var answered = 0;

  /** @param {string} key */
  function load(key) {
    try {
      return JSON.parse(localStorage[key]);
    } catch (e) {
      return null;
    }
  }
  /** @type {(key: string, v: unknown) => boolean} */
  function save(key, v) {
    try {
      localStorage[key] = JSON.stringify(v);
      return true;
    } catch (e) {
      return false;
    }
  }
  /**
   * Answers are stored under the user's token, so other users of the phone neither see nor send
   * them.
   * @returns {Answer[]}
   */
  function stored() {
    return (load(token) || []).concat(unsaved);
  }
  /** @param {Answer[]} list */
  function store(list) {
    unsaved = save(token, list) ? [] : list;
  }
  /** @param {Answer} a */
  function drop(a) {
    store(
      stored().filter(function (b) {
        return b.body !== a.body || b.to !== a.to;
      })
    );
  }
  /** @param {boolean} is */
  function offer(is) {
    if ($('acts')) $('acts').hidden = !is;
  }

  /** @type {(text: string, ways?: Way[]) => void} */
  function say(text, ways) {
    bar.textContent = '';
    bar.appendChild(document.createElement('p')).textContent = text;
    each(ways || [], function (way) {
      var isButton = typeof way[1] === 'function';
      var e = bar.appendChild(document.createElement(isButton ? 'button' : 'a'));
      e.textContent = way[0];
      e[isButton ? 'onclick' : 'href'] = way[1];
    });
  }

  /** @type {(a: Answer, why: string) => void} */
  function wait(a, why) {
    /** @type {Way[]} */
    var ways = [['再试', send]];
    var to = data(document.body, 'reply');
    if (to && a.sms)
      ways.push([
        '改发短信',
        'sms:' +
          to +
          (/iPhone|iPad/.test(navigator.userAgent) ? '&' : '?') +
          'body=' +
          encodeURIComponent(a.sms),
      ]);
    say(
      why +
        (unsaved.length ? '先别关这一页' : '已记在手机里') +
        (stored().length > 1 ? stored().length + '条' : '') +
        '，通了会自动送出：' +
        a.says,
      ways
    );
    timer = setTimeout(send, 15000);
  }

  function send() {
    var a = stored()[0];
    var x = new XMLHttpRequest();
    if (!a || busy) return;
    busy = true;
    clearTimeout(timer);
    say('正在送出……');
    x.open('POST', a.to);
    x.timeout = 35000;
    x.setRequestHeader('Content-Type', 'application/x-www-form-urlencoded');
    x.setRequestHeader('Accept', 'application/json');
    x.onreadystatechange = function () {
      /** @type {{says?: string, notes?: string[], back?: string}} */
      var reply = {};
      if (x.readyState < 4) return;
      busy = false;
      try {
        reply = JSON.parse(x.responseText);
      } catch (e) {
        /* e.g. a proxy error page */
      }
      if (x.status === 403 && reply.says)
        return say('还没有送出，登录以后会送出。', [['登录', '/login?to=' + a.to]]);
      if (!reply.says || x.status > 499 || x.status === 429)
        return wait(a, reply.says || (x.status ? '系统忙。' : '现在没有网络。'));
      drop(a);
      if (x.status === 422) offer(true);
      if (x.status === 200 && stored().length) return send();
      var earlier = a.plain ? '先前填的，' : '先前答的' + a.to.replace(/\D/g, '') + '，';
      var text = (a.to === location.pathname ? '' : earlier) + reply.says;
      if (x.status === 200) text += '：' + [a.says].concat(reply.notes || []).join('。');
      else if (!a.plain) text += '要是已经用短信答过，就不用再办。';
      say(text, [['看最新情况', reply.back || a.to]]);
    };
    x.send(a.body);
  }

  /** @type {(form: HTMLFormElement) => Answer} */
  function answer(form) {
    /** @type {string[]} */
    var pairs = [];
    var words = '';
    var sms = data(form, 'sms');
    var plain = data(form, 'plain') !== null;
    each(form.elements, function (element) {
      var e = /** @type {HTMLInputElement} */ (element);
      if (!e.name || (e.type === 'submit' && e !== tapped) || (e.type === 'checkbox' && !e.checked))
        return;
      pairs.push(e.name + '=' + encodeURIComponent(e.value));
      if (plain) return;
      if (e.type === 'checkbox')
        sms = (sms || form.action.split('/').pop()) + ' 户号' + e.value.slice(-4);
      else if (e.type !== 'hidden' && !words) words = ' ' + e.value;
    });
    return {
      plain: plain,
      to: form.getAttribute('action') || '',
      body: pairs.join('&'),
      sms: sms && sms + words,
      says: (data(form, 'says') || form.querySelectorAll('button')[0].textContent) + words,
    };
  }

  document.addEventListener(
    'click',
    function (e) {
      tapped = e.target;
      // An answer moves the page, so the second half of a double tap would hit something else.
      if (e.detail > 1 && Date.now() - answered < 1000) {
        e.preventDefault();
        e.stopPropagation();
      }
    },
    true
  );
  document.addEventListener('submit', function (e) {
    var form = /** @type {HTMLFormElement} */ (e.target);
    if (form.id === 'out' && stored().length) {
      e.preventDefault();
      return say('还有答复没送出，退出就没了。', [
        ['再试', send],
        [
          '不要了',
          function () {
            store([]);
            say('可以退出了。');
          },
        ],
      ]);
    }
    if (data(form, 'says') === null) return;
    var a = answer(form);
    answered = Date.now();
    e.preventDefault();
    // Store it now, since the page may close during the undo delay.
    store(stored().concat(a));
    if (form.id === 'again') form.reset();
    if (a.to !== '/applicant') offer(false);
    if (busy) return;
    busy = true;
    clearTimeout(timer);
    timer = setTimeout(function () {
      busy = false;
      send();
    }, 3000);
    say('3秒后送出：' + a.says, [
      [
        '点错了，撤回',
        function () {
          clearTimeout(timer);
          busy = false;
          drop(a);
          offer(true);
          say('已撤回，没有送出。');
          send();
        },
      ],
    ]);
    bar.lastChild.focus();
  });

  /** @param {boolean} large */
  function size(large) {
    document.documentElement.className = large ? 'large' : '';
    $('large').textContent = large ? '小字' : '大字';
    $('large').onclick = function () {
      save('large', !large);
      size(!large);
    };
  }
  $('large').hidden = false;
  size(load('large'));
  if ($('to')) $('to').value += location.hash;
  if ($('find')) {
    $('find').parentNode.hidden = false;
    $('find').oninput = function () {
      /** @type {NodeListOf<HTMLElement & {firstChild: HTMLInputElement}>} */
      var ticks = document.querySelectorAll('.tick');
      each(ticks, function (e) {
        e.hidden = !e.firstChild.checked && e.textContent.indexOf($('find').value) < 0;
      });
    };
  }
  each(stored(), function (a) {
    if (a.to === location.pathname) offer(false);
  });
  addEventListener('online', send);
  send();
})();
