// paper.js - reduces the type of a form until it fits its pages. ES5, for a village's old computer.
(function () {
  var PAGE = (265 * 96) / 25.4;
  var SMALLEST = 8.5; // in CSS pixels; A4 has 267 mm between the margins
  var form = document.getElementsByTagName('main')[0];
  var button = byId('print');
  var allowed = Number(form.getAttribute('data-pages'));
  var source = form.getAttribute('data-source') || '';

  /** @param {string} id */
  function byId(id) {
    return /** @type {HTMLElement} */ (document.getElementById(id));
  }

  // Counts the pages, given that no line of the form is split between two.
  function pages() {
    var top = form.offsetTop;
    var n = 1;
    [].forEach.call(form.children, function (/** @type {HTMLElement} */ line) {
      if (line.offsetTop + line.offsetHeight - top <= PAGE) return;
      top = line.offsetTop;
      n++;
    });
    return n;
  }

  function fit() {
    var size = parseFloat(getComputedStyle(form).fontSize);
    while (pages() > allowed && size > SMALLEST) form.style.fontSize = (size -= 0.25) + 'px';
    byId('long').hidden = pages() <= allowed;
  }

  function isMasked() {
    return /\*\d{3}/.test(form.textContent);
  }

  function finish() {
    fit();
    byId('masked').hidden = !isMasked();
    button.hidden = false;
  }

  // A page never contains identity numbers. The API supplies them, under the workbench's stricter
  // rules for logins.
  function unmask() {
    var request = new XMLHttpRequest();
    request.open('GET', source);
    request.onloadend = function () {
      /** @type {Result<'form/fill'>['form_lines']} */
      var lines = request.status === 200 ? JSON.parse(request.responseText).form_lines : [];
      var rows = form.querySelectorAll('div');
      if (lines.length === rows.length)
        lines.forEach(function (line, i) {
          line.form_cells.forEach(function (cell, k) {
            rows[i].children[k].textContent = cell.text;
          });
        });
      finish();
    };
    request.send();
  }

  // A heading beside a value is narrow. Headings above columns are as wide as those.
  [].forEach.call(
    form.querySelectorAll('.heading + :not(.heading)'),
    function (/** @type {{parentNode: Element}} */ cell) {
      cell.parentNode.classList.add('labelled');
    }
  );
  (source && isMasked() ? unmask : finish)();
  button.onclick = function () {
    print();
  };
})();
