// paper.js - reduces the type of a form until it fits its pages. ES5, for a village's old computer.
(function () {
  var PAGE = (265 * 96) / 25.4,
    SMALLEST = 8.5; // in CSS pixels; A4 has 267 mm between the margins
  var form = document.querySelector('main'),
    button = document.getElementById('print');
  var allowed = Number(form.getAttribute('data-pages')),
    source = form.getAttribute('data-source');

  // Counts the pages, given that no line of the form is split between two.
  function pages() {
    var top = form.offsetTop,
      n = 1;
    [].forEach.call(form.children, function (line) {
      if (line.offsetTop + line.offsetHeight - top <= PAGE) return;
      top = line.offsetTop;
      n++;
    });
    return n;
  }

  function fit() {
    var size = parseFloat(getComputedStyle(form).fontSize);
    while (pages() > allowed && size > SMALLEST) form.style.fontSize = (size -= 0.25) + 'px';
    document.getElementById('long').hidden = pages() <= allowed;
  }

  function isMasked() {
    return /\*\d{3}/.test(form.textContent);
  }

  function finish() {
    fit();
    document.getElementById('masked').hidden = !isMasked();
    button.hidden = false;
  }

  // A page never contains identity numbers. The API supplies them, under the workbench's stricter
  // rules for logins.
  function unmask() {
    var request = new XMLHttpRequest();
    request.open('GET', source);
    request.onloadend = function () {
      var lines = request.status === 200 ? JSON.parse(request.responseText).form_lines : [],
        rows = form.querySelectorAll('div');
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
  [].forEach.call(form.querySelectorAll('.heading + :not(.heading)'), function (cell) {
    cell.parentNode.classList.add('labelled');
  });
  (source && isMasked() ? unmask : finish)();
  button.onclick = function () {
    print();
  };
})();
