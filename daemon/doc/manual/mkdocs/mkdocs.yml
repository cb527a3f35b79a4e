# The manual's table of contents. `make manual` builds it.
site_name: 守望手册
docs_dir: ..
strict: true
use_directory_urls: false # so that it also works from disk
# MkDocs's own themes need inline scripts, which the daemon forbids, and cannot search Chinese.
theme: {name: null, custom_dir: theme, static_templates: [search.html]}
plugins: []
hooks: [hooks.py]
markdown_extensions:
  - toc: {slugify: !!python/name:markdown.extensions.toc.slugify_unicode ''}

nav:
  - README.md
  - 试用:
      - try/demo.md
      - try/principle.md
  - 安装:
      - install/debian.md
      - install/source.md
      - install/sms.md
      - install/pages.md
  - 启用:
      - go-live/providers.md
      - go-live/browser.md
      - go-live/command-line.md
  - 日常工作:
      - daily/cadres.md
      - daily/texts.md
      - daily/supervisors.md
      - daily/reports.md
      - daily/register.md
      - daily/imports.md
      - daily/staff.md
      - daily/applications.md
      - daily/templates.md
  - 个案和通知:
      - cases/workflow.md
      - cases/monitoring.md
      - cases/people.md
      - cases/limits.md
  - 规则:
      - rules/files.md
      - rules/catalogue.md
      - rules/income.md
      - rules/checking.md
      - rules/tuning.md
      - rules/browser.md
      - rules/writing.md
      - rules/examples.md
      - rules/tests.md
      - rules/release.md
      - rules/texts.md
  - 部门数据:
      - feeds/layouts.md
      - feeds/lists.md
      - feeds/register.md
      - feeds/inbox.md
      - feeds/subscriptions.md
      - feeds/corrections.md
  - 网关:
      - gateways/connect.md
      - gateways/profiles.md
  - 运维:
      - operation/access.md
      - operation/backup.md
      - operation/restore.md
      - operation/upgrade.md
      - operation/monitoring.md
      - operation/postgresql.md
  - 市级托管:
      - city/hosting.md
  - 合规:
      - compliance/security.md
      - compliance/policy.md
      - compliance/audit.md
      - compliance/erasure.md
  - 出了问题:
      - troubleshooting/service.md
      - troubleshooting/messages.md
      - troubleshooting/pages.md
      - troubleshooting/rules.md
  - 参考:
      - reference/terms.md
      - reference/commands.md
      - reference/settings.md
      - reference/events.md
      - reference/language.md
  - NEWS.md

extra:
  # The section that each page of the workbench (shell.js) opens, through help/PAGE.html.
  help:
    todo: daily/supervisors.html#每天先看我的待办
    review: daily/supervisors.html#重要改动通报
    assign: daily/supervisors.html#群众和干部的来信
    applications: daily/applications.html#农户扫码申报
    tasks: daily/supervisors.html#走访和任务
    cases: daily/supervisors.html#找一条预警
    posters: daily/applications.html#农户扫码申报
    case: daily/supervisors.html#看一条预警打印存档
    households: daily/register.html#找一户导出名册
    incomes: daily/register.html#收入排队
    benefits: daily/register.html#政策找人
    national: daily/imports.html#录入国家系统
    household: daily/supervisors.html#找一户
    upload: daily/imports.html#导入表格
    differences: daily/imports.html#名单比对
    report: daily/reports.html#月报
    passes: daily/reports.html#大屏
    tune: rules/tuning.html#在工作台里改
    settings: daily/templates.html
    staff: daily/staff.html
    cards: install/pages.html#让干部找到手机页
    audit: compliance/audit.html#审计记录
    setup: go-live/browser.html
