# The insurer's bills as name-people writes them to messages.jsonl.
feed: 医保局
event: medical.bill
messages: {where: {header: msgType, is: SETTLE}}
subject: {idno: patient.idCard}
who: {name: patient.name}
time: settledAt
key: [msgNo]
cancelled: [{header: void, is: "true"}]
fields:
  kind: {header: visitType}
  total: {header: fee.totalFen, unit: fen}
  self_paid: {header: fee.selfPayFen, unit: fen}
