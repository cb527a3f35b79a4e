# The trial's sample layout. It reads the JSON that an invented hospital sends for each bill.
# daemon/doc/guide/layouts.md explains the keys (中文说明见手册的“表格格式”).
feed: trial
event: medical.bill
messages: {}
subject: {person: patient}
time: paidAt
key: [billNo]
fields: {self_paid: {header: selfPayFen, unit: fen}}
