# The insurer's later refunds as name-people writes them to messages.jsonl.
feed: 医保局
event: medical.refund
messages: {where: {header: msgType, is: REFUND}}
subject: {idno: patient.idCard}
who: {name: patient.name}
time: settledAt
key: [msgNo]
fields:
  payer: {header: payer}
  amount: {header: fee.amountFen, unit: fen}
