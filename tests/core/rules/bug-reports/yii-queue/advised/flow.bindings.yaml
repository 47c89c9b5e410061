# Which lines of the log are the arrows of flow.mmd. In a phrase, * is any text and {name} is a value.
# REVIEW: each value of id is one run, such as id=3140.
parameters: { id: id }
instance: id

messages:
  # 7 lines such as good.log:1: [-][-][-][info][yii\queue\Queue::push] push job id=3140 delay=2
  push job: { line: 'push job' }

  # 7 lines such as good.log:4: [-][-][-][info][yii\queue\redis\Queue::reserve] reserve job id=3140 pid=811
  reserve job: { line: 'reserve job' }

  # 7 lines such as good.log:5: [-][-][-][info][yii\queue\Queue] job started id=3140 pid=811 attempt=1
  job started: { line: 'job started' }

  # 7 lines such as good.log:12: [-][-][-][info][yii\queue\Queue] job finished id=3140 pid=811
  job finished: { line: 'job finished' }
