messages:
  became candidate: { line: 'became candidate at term {term}' }
  MsgVote: { line: 'sent MsgVote request to {receiver} at term {term}' }
  MsgVoteResp: { line: '{receiver} received MsgVoteResp from {sender} at term {term}', when: from != to }
  became leader: { line: 'became leader at term {term}' }
errors: note # a late vote is logged as "ignored"
