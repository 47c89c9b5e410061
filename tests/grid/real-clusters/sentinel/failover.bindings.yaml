messages:
  unanswered PING: { line: '+sdown master {master}' }
  REPLICAOF NO ONE: { line: '+promoted-slave slave {receiver} * @ {master}' }
