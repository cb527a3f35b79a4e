// Checks forms, adds undo, and stores each answer until the county has all of it. Forms also work
// without it. ES5, for old phones.
(function () {
  /**
   * @typedef {object} Answer
   * @property {string} to the path that it is posted to
   * @property {string} page the path of the page on which it was given
   * @property {string} body it includes the answer's own id, as the field `entry`
   * @property {number} at when it was given, by the phone's clock
   * @property {string} family whom it is about, if the form says
   * @property {string} says its words for the user
   * @property {string | null} sms the same answer as a text message, if there is one
   * @property {boolean} stays its page remains open for further answers
   * @property {string} [typed] what was typed into it, with the labels
   * @property {Reply} [held] the reply because of which it waits for the user
   */
  /**
   * @typedef {object} Reply
   * @property {string} says
   * @property {string[]} [notes]
   * @property {{field: string, label?: string, detail: string}[]} [faults] one with a label is typed
   * @property {{field: string, value: string, label: string}[]} [choices]
   * @property {boolean} [is_done] all but the faults is recorded
   */
  /**
   * @typedef {object} Receipt
   * @property {Answer} answer
   * @property {string} about it is the same for all answers about one family
   * @property {string} name
   * @property {string[]} remarks what the county has said about this answer
   * @property {string} outcome how the family stands, unless a later receipt says so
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
  /** @type {(parent: Element, tag: string, text: string, className?: string) => any} */
  function add(parent, tag, text, className) {
    var e = parent.appendChild(document.createElement(tag));
    e.textContent = text;
    if (className) e.className = className;
    return e;
  }

  var token = data(document.body, 'token') || '';
  var bar = $('bar');
  var main = document.getElementsByTagName('main')[0];
  var sizeButton = add(document.getElementsByTagName('header')[0], 'button', '');
  /** @type {Receipt[]} */
  var receipts = [];
  var delivered = document.createElement('section');
  var barGap = 0;
  var isDismissed = false;
  /** @type {Answer[]} those that the phone could not store */
  var unsaved = [];
  /** @type {EventTarget | null} */
  var tapped;
  /** @type {{body: string, form: HTMLFormElement} | undefined} the form that ended this page */
  var ending;
  var held = document.createElement('div');
  var timer = 0;
  var busy = false;
  var answered = 0;
  var skipped = 0; // how many stored answers could not be sent in this round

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
  /** Returns the stored answers that wait only for the network. */
  function pending() {
    return stored().filter(function (a) {
      return !a.held;
    });
  }
  /**
   * Replaces a stored answer by its next state, or else drops it.
   * @type {(a: Answer, next?: Answer) => void}
   */
  function replace(a, next) {
    /** @type {Answer[]} */
    var list = [];
    each(stored(), function (b) {
      if (b.body !== a.body || b.to !== a.to) list.push(b);
      else if (next) list.push(next);
    });
    store(list);
    showHeld();
  }
  /** @type {(a: Answer, body: string, reply?: Reply) => Answer} */
  function changed(a, body, reply) {
    var next = JSON.parse(JSON.stringify(a));
    next.body = body;
    next.held = reply;
    return next;
  }
  /** Gives an id to each answer that a 4.0 page has stored with the same body as an earlier one. */
  function identify() {
    /** @type {Record<string, boolean>} */
    var seen = {};
    var list = stored();
    each(list, function (a) {
      if (seen[a.to + a.body]) a.body += '&entry=' + a.at;
      seen[a.to + a.body] = true;
    });
    if (list.length) store(list);
  }
  /** @param {Answer} a */
  function title(a) {
    var number = a.page.split('/c/')[1];
    return (a.family ? a.family + '，' : number ? '编号' + number + '，' : '') + a.says;
  }
  /**
   * Shows or hides the page's answers, if this answer is one of them.
   * @type {(a: Answer, is: boolean) => void}
   */
  function offer(a, is) {
    if (endsPage(a)) main.className = is ? '' : 'answered';
  }
  /** @param {Answer} a */
  function endsPage(a) {
    return a.page === location.pathname && !a.stays;
  }

  /** @type {(text: string, ways?: Way[]) => void} */
  function say(text, ways) {
    isDismissed = false;
    bar.textContent = '';
    add(bar, 'p', text);
    each(ways || [], function (way) {
      var isButton = typeof way[1] === 'function';
      add(bar, isButton ? 'button' : 'a', way[0])[isButton ? 'onclick' : 'href'] = way[1];
    });
    if (!busy) add(bar, 'button', '知道了').onclick = dismiss;
    // The page's end can be scrolled above the bar. The gap never shrinks, or the page would jump.
    barGap = Math.max(barGap, bar.offsetHeight);
    document.body.style.paddingBottom = barGap + 'px';
  }
  function dismiss() {
    isDismissed = true;
    bar.textContent = '';
  }

  // ---- faults ----

  /** @type {(form: HTMLFormElement, f: (e: HTMLInputElement) => void) => void} */
  function eachGiven(form, f) {
    each(form.elements, function (element) {
      var e = /** @type {HTMLInputElement} */ (element);
      if (!e.name || (e.type === 'submit' && e !== tapped)) return;
      if (!/checkbox|radio/.test(e.type) || e.checked) f(e);
    });
  }

  /**
   * Returns what is wrong with a field, by the rules that forms.c has put into its attributes.
   * @type {(e: HTMLInputElement, form: HTMLFormElement, values: Record<string, string>) => string}
   */
  function faultOf(e, form, values) {
    var needed = data(e, 'needs');
    var whole = values[data(e, 'part-of') || ''];
    var excluder = data(e, 'excluded-by');
    var broken = '';
    if (e.validity && !e.validity.valid && !e.validity.valueMissing)
      return e.title || '这一项填得不对，请再看一看';
    if (!values[e.name]) {
      if (form.querySelector(':checked[data-asks="' + e.name + '"]')) return '选的这一项要写理由';
      return e.required ? '这一项要填' : '';
    }
    if (whole && +e.value > +whole) broken = 'part-of';
    if (needed && !values[needed]) broken = 'needs';
    if (excluder && form.querySelector(':checked[value=' + excluder + ']')) broken = 'excluded-by';
    return (broken && data(e, broken + '-fault')) || '';
  }

  /**
   * Writes a fault below a field or a group of choices, and opens the folds around it.
   * @type {(e: any, text: string) => void}
   */
  function mark(e, text) {
    var place = e.type === 'radio' ? e.parentNode.parentNode : e.name ? e.parentNode : e;
    add(place, 'span', text, 'fault').setAttribute('role', 'alert');
    e.setAttribute('aria-invalid', true);
    for (; e; e = e.parentNode) if (e.tagName === 'DETAILS') e.open = true;
  }
  /**
   * Goes to a form's first fault, and returns whether it has one.
   * @param {HTMLFormElement} form
   */
  function showFaults(form) {
    /** @type {HTMLElement | null} */
    var first = form.querySelector('[aria-invalid]');
    if (!first) return false;
    first.focus();
    scrollBy(0, first.getBoundingClientRect().top - innerHeight / 4);
    return true;
  }
  /** @param {Element} form */
  function unmark(form) {
    each(form.querySelectorAll('.fault,[aria-invalid]'), function (e) {
      if (e.className === 'fault') /** @type {Node} */ (e.parentNode).removeChild(e);
      e.removeAttribute('aria-invalid');
    });
  }

  /**
   * Marks a form's faults, and returns whether it has none.
   * @param {HTMLFormElement} form
   */
  function check(form) {
    /** @type {Record<string, string>} */
    var values = {};
    var group = form.querySelector('[data-empty]');
    unmark(form);
    eachGiven(form, function (e) {
      values[e.name] = e.value.trim();
      if (values[e.name] && e.type !== 'hidden' && !e.required) group = null;
    });
    eachGiven(form, function (e) {
      var fault = faultOf(e, form, values);
      if (!fault) return;
      mark(e, fault);
      if (!e.required) group = null;
    });
    if (group) mark(group, data(group, 'empty') || '');
    return !showFaults(form);
  }

  // ---- answers that wait for the user ----

  /**
   * Sends a held answer again, with some fields changed. It keeps its id and its date.
   * @type {(a: Answer, values: Record<string, string>) => void}
   */
  function resend(a, values) {
    var pairs = a.body.split('&').filter(function (pair) {
      return !(pair.split('=')[0] in values);
    });
    for (var name in values) pairs.push(name + '=' + encodeURIComponent(values[name]));
    replace(a, changed(a, pairs.join('&')));
    receipts = receipts.filter(function (r) {
      return r.answer.body !== a.body;
    });
    showReceipts();
    isDismissed = false;
    send();
  }

  /**
   * Shows why an answer is held, and asks for what it lacks.
   * @type {(a: Answer, reply: Reply) => void}
   */
  function ask(a, reply) {
    var card = add(held, 'section', '', 'card');
    /** @type {Record<string, string>} */
    var values = reply.is_done && reply.faults ? { amends: '1' } : {};
    var canResend = !reply.is_done && !reply.faults;
    add(card, 'h2', (reply.is_done ? '已记下，还差一点：' : '还没记上：') + title(a));
    add(card, 'p', a.typed || '', 'dim');
    if (!reply.faults) add(card, 'p', (reply.notes || [reply.says]).join(''), 'fault');
    each(reply.faults || [], function (fault) {
      var old = ('&' + a.body).split('&' + fault.field + '=')[1] || '';
      if (!fault.label) return add(card, 'p', fault.detail, 'fault');
      var input = add(add(card, 'label', fault.label, 'field'), 'input', '');
      input.value = values[fault.field] = decodeURIComponent(old.split('&')[0]);
      input.oninput = function () {
        values[fault.field] = input.value;
      };
      add(input.parentNode, 'span', fault.detail, 'fault');
      canResend = true;
    });
    each(reply.choices || [], function (choice) {
      add(card, 'button', choice.label).onclick = function () {
        values[choice.field] = choice.value;
        resend(a, values);
      };
    });
    var buttons = add(card, 'div', '', 'buttons');
    add(buttons, 'button', reply.is_done ? '不补了' : '删掉这一条').onclick = function () {
      replace(a);
    };
    if (!canResend) return;
    add(buttons, 'button', reply.faults ? '改好了，送出' : '再送一次').onclick = function () {
      resend(a, values);
    };
  }

  /** Shows the held answers above the page, except one whose form is back on it. */
  function showHeld() {
    var list = stored().filter(function (a) {
      return a.held && !(ending && ending.body === a.body);
    });
    var shown = JSON.stringify(list);
    if (!held.parentNode) main.insertBefore(held, main.firstChild).id = 'held';
    if (data(held, 'shown') === shown) return; // the user may be typing there
    held.setAttribute('data-shown', shown);
    held.textContent = '';
    each(list, function (a) {
      ask(a, /** @type {Reply} */ (a.held));
    });
  }

  // ---- receipts ----

  /**
   * Splits the notes of a reply. If the last one begins with the family's name, it is the outcome
   * (see receipt.c), and takes the place of the family's earlier one.
   * @type {(a: Answer, notes: string[]) => Receipt}
   */
  function receiptOf(a, notes) {
    var id = /(?:^\/h\/|&household=)([^&]+)/.exec(a.to + '&' + a.body);
    var number = a.to.split('/c/')[1];
    var last = /^([^：，]+)：(.*)/.exec(notes[notes.length - 1] || '');
    var at = last ? (a.family || last[1]).indexOf(last[1]) : -1;
    var about = number ? a.to : id ? id[1] : a.body;
    var r = { answer: a, about: about, name: a.family || '', remarks: notes, outcome: '' };
    if (!last || at < 0) return r;
    each(receipts, function (earlier) {
      if (earlier.about === about) earlier.outcome = '';
    });
    r.name = r.name.slice(0, at) + last[1];
    r.remarks = notes.slice(0, -1);
    r.outcome = last[2];
    return r;
  }

  /** Lists the delivered answers by family, below the held ones. */
  function showReceipts() {
    /** @type {Record<string, Element>} */
    var rows = {};
    delivered.textContent = '';
    delivered.id = 'delivered';
    delivered.className = 'card';
    delivered.hidden = !receipts.length;
    main.insertBefore(delivered, held.nextSibling);
    add(delivered, 'h2', '县里已收到' + receipts.length + '条');
    each(receipts, function (r) {
      var row = rows[r.about];
      if (!row) add((row = rows[r.about] = add(delivered, 'div', '')), 'h3', r.name);
      add(row, 'p', r.name ? r.answer.says : title(r.answer), 'dim');
      add(row, 'p', r.remarks.join('') + r.outcome);
    });
    add(delivered, 'button', '看完了').onclick = function () {
      receipts = [];
      showReceipts();
      scrollTo(0, 0);
    };
  }

  /** Renews a list of families. Its sheet stays, since the user may be typing there. */
  function renewList() {
    var x = new XMLHttpRequest();
    var list = 'main>:not(#held):not(#delivered):not(#visit)';
    x.open('GET', location.href);
    x.responseType = 'document';
    x.onload = function () {
      if (x.status !== 200 || !x.responseXML || !x.responseXML.querySelector('.tabs')) return;
      each(document.querySelectorAll(list), function (e) {
        main.removeChild(e);
      });
      each(x.responseXML.querySelectorAll(list), function (e) {
        main.appendChild(e);
      });
      watchLinks();
    };
    x.send();
  }

  // ---- sending ----

  /**
   * Replaces the page by the outcome of its answer, as says.html shows it.
   * @type {(reply: Reply, sent: string) => void}
   */
  function showResult(reply, sent) {
    bar.textContent = main.textContent = '';
    var result = add(main, 'div', '', 'i-done result');
    add(result, 'h1', reply.says);
    add(result, 'p', sent, 'dim');
    each(reply.notes || [], function (note) {
      add(main, 'p', note, 'card');
    });
    add(main, 'a', '看下一户', 'button primary').href = '/my';
    if (/^\/[ch]\//.test(location.pathname))
      add(main, 'a', '看最新情况', 'button').href = location.pathname;
    showHeld();
    showReceipts();
    main.appendChild(delivered);
    result.tabIndex = -1;
    result.focus();
    scrollTo(0, 0);
  }

  /** @type {(a: Answer, reply: Reply) => void} */
  function reportDelivery(a, reply) {
    var lacks = reply.faults || reply.choices;
    var receipt = receiptOf(a, reply.notes || []);
    if (endsPage(a)) ending = undefined;
    replace(a, lacks && changed(a, a.body, reply));
    if (endsPage(a) && !pending().some(endsPage)) return showResult(reply, a.says);
    receipts.push(receipt);
    showReceipts();
    report(a, reply.says + receipts.length + '条。');
  }
  /** @type {(a: Answer, reply: Reply) => void} */
  function reportRefusal(a, reply) {
    // Later answers will take the bar, so the reason has to stand above the page.
    if (pending().length > 1 && endsPage(a)) ending = undefined;
    var form = ending && ending.body === a.body && ending.form;
    replace(a, changed(a, a.body, reply));
    offer(a, true);
    report(a, reply.says + (form ? '' : '（' + title(a) + '）'));
    if (!form) return scrollTo(0, 0);
    each(reply.faults || [], function (fault) {
      var e = /** @type {Element} */ (form).querySelector('[name="' + fault.field + '"]');
      if (e) mark(e, fault.detail);
    });
    showFaults(form);
  }
  /**
   * Ends a round of sending, if this answer was its last.
   * @type {(a: Answer, text: string) => void}
   */
  function report(a, text) {
    var isList = /^\/(my|households)$/.test(location.pathname);
    /** @type {Way[]} */
    var ways = isList ? [] : [['看最新情况', a.page]];
    if (pending().length) return;
    if (isList) renewList();
    if (receipts.length)
      ways.unshift([
        '看结果',
        function () {
          dismiss();
          scrollTo(0, 0);
        },
      ]);
    say(text + (held.firstChild ? '还有' + held.children.length + '条要你处理。' : ''), ways);
  }

  /** @type {(a: Answer, why: string) => void} */
  function wait(a, why) {
    /** @type {Way[]} */
    var ways = [['再试', send]];
    var to = data(document.body, 'reply');
    var all = pending();
    timer = setTimeout(send, 15000);
    if (isDismissed) return;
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
        (all.length > 1 ? all.length + '条' : '') +
        '，通了会自动送出：' +
        (all.length > 2 ? '……' : '') +
        all.slice(-2).map(title).join('；') +
        (to && a.sms && a.to !== a.page ? '。短信只带结论，别的等有网再送。' : ''),
      ways
    );
  }

  function send() {
    if (skipped >= pending().length) skipped = 0;
    var a = pending()[skipped];
    var x = new XMLHttpRequest();
    if (!a || busy) return;
    busy = true;
    clearTimeout(timer);
    if (!isDismissed) say('正在送出……');
    x.open('POST', a.to);
    x.timeout = 35000;
    x.setRequestHeader('Content-Type', 'application/x-www-form-urlencoded');
    x.setRequestHeader('Accept', 'application/json');
    x.onreadystatechange = function () {
      /** @type {Reply} */
      var reply = { says: '' };
      if (x.readyState < 4) return;
      busy = false;
      try {
        reply = JSON.parse(x.responseText);
      } catch (e) {
        /* e.g. a proxy error page */
      }
      // A failure that may concern only this answer must not hold up the others.
      var isStuck = reply.says ? /403|500/ : /^4|500/;
      if (isStuck.test(String(x.status)) && ++skipped < pending().length) return send();
      if (x.status === 403 && reply.says)
        return say('还没有送出，登录以后会送出。', [['登录', '/login?to=' + a.page]]);
      if (!reply.says || x.status > 499 || x.status === 429)
        return wait(a, reply.says || (x.status ? '系统忙。' : '现在没有网络。'));
      (x.status === 200 ? reportDelivery : reportRefusal)(a, reply);
      send();
    };
    // The age is right even if the phone's clock is wrong.
    x.send(a.body + '&age=' + Math.round((Date.now() - a.at) / 1000));
  }

  /** @type {(form: HTMLFormElement) => Answer} */
  function answer(form) {
    /** @type {string[]} */
    var pairs = [
      'entry=' + (Date.now().toString(36) + Math.random().toString(36).slice(2)),
      'opened=' + data(document.body, 'today'),
    ];
    var to = (form.getAttribute('action') || '').split('?')[0];
    var family = data(form, 'family') || '';
    var typed = '';
    var words = '';
    var choices = '';
    var sms = data(form, 'sms');
    var plain = data(form, 'plain') !== null;
    eachGiven(form, function (e) {
      var option = e.querySelector(':checked');
      var shown = option ? option.textContent : e.value;
      var field = /** @type {Element} */ (e.parentNode);
      pairs.push(e.name + '=' + encodeURIComponent(e.value));
      if (e.name === (option ? 'household' : 'name')) family = shown;
      else if (e.value && /field/.test(field.className) && e.type !== 'hidden')
        typed += field.textContent.replace(e.textContent, '') + '：' + shown + '。';
      if (e.type === 'radio') {
        // A choice is followed by its label, which is hidden if the choice no longer applies.
        var label = /** @type {HTMLElement} */ (e.nextElementSibling);
        if (!label || !label.offsetParent) return;
        choices += '，' + label.textContent;
        sms = data(e, 'sms') || (sms && e.name === 'reason' ? sms + ' ' + e.value : sms);
      }
      if (plain || e.type === 'radio') return;
      if (e.type === 'checkbox') sms = (sms || to.split('/').pop()) + ' 户号' + e.value.slice(-4);
      else if (e.type !== 'hidden' && !words) words = ' ' + e.value;
    });
    return {
      at: Date.now(),
      family: family,
      typed: typed,
      stays: data(form, 'stays') !== null,
      page: location.pathname,
      to: to,
      body: pairs.join('&'),
      sms: sms && sms + words,
      says:
        (data(form, 'says') || form.querySelectorAll('button')[0].textContent) + words + choices,
    };
  }

  /**
   * Returns a function that gives a form its present values again.
   * @param {HTMLFormElement} form
   */
  function remember(form) {
    /** @type {[HTMLInputElement, string, boolean][]} */
    var fields = [];
    each(form.elements, function (element) {
      var e = /** @type {HTMLInputElement} */ (element);
      fields.push([e, e.value, e.checked]);
    });
    return function () {
      each(fields, function (field) {
        field[0].value = field[1];
        field[0].checked = field[2];
      });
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
            showHeld();
            say('可以退出了。');
          },
        ],
      ]);
    }
    if (!check(form)) return e.preventDefault();
    if (data(form, 'says') === null) return;
    var a = answer(form);
    var refill = remember(form);
    answered = Date.now();
    e.preventDefault();
    // Store it now, since the page may close during the undo delay. It takes the place of the
    // refused answer that this form has given before.
    store(
      stored()
        .filter(function (b) {
          return !(b.held && ending && ending.form === form && ending.body === b.body);
        })
        .concat(a)
    );
    if (a.stays) form.reset();
    else ending = { body: a.body, form: form };
    showHeld();
    offer(a, false);
    isDismissed = false;
    if (busy) return;
    busy = true;
    clearTimeout(timer);
    timer = setTimeout(function () {
      busy = false;
      send();
    }, 3000);
    say('3秒后送出：' + title(a), [
      [
        '点错了，撤回',
        function () {
          clearTimeout(timer);
          busy = false;
          replace(a);
          refill();
          offer(a, true);
          say('已撤回，没有送出。');
          send();
        },
      ],
    ]);
    bar.lastChild.focus();
  });

  /**
   * Follows a link to a family if the server answers, and else opens this page's sheet.
   * @param {HTMLAnchorElement} link
   */
  function visitAnyway(link) {
    link.onclick = function () {
      var x = new XMLHttpRequest();
      x.open('HEAD', '/me'); // the link's own page would be audited twice
      x.timeout = 4000;
      x.onreadystatechange = function () {
        if (x.readyState < 4) return;
        if (x.status && x.status < 500) return location.assign(link.href);
        $('visit').elements.household.value = data(link, 'visit');
        location.hash = 'visit';
        if (!link.hash) say('现在没有网络，看不了这户的情况。走访可以先记在这里。');
      };
      x.send();
      return false;
    };
  }

  function watchLinks() {
    /** @type {NodeListOf<HTMLAnchorElement>} */
    var links = document.querySelectorAll('a[data-visit]');
    if ($('visit')) each(links, visitAnyway);
  }

  /** @param {boolean} large */
  function size(large) {
    document.documentElement.className = large ? 'large' : '';
    sizeButton.textContent = large ? '小字' : '大字';
    sizeButton.onclick = function () {
      save('large', !large);
      size(!large);
    };
  }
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
  watchLinks();
  each(document.forms, function (form) {
    form.noValidate = true; // a browser cannot show a fault inside a fold
    form.onreset = function () {
      unmark(form);
    };
  });
  identify();
  each(pending(), function (a) {
    offer(a, false);
  });
  showHeld();
  addEventListener('online', send);
  send();
})();
