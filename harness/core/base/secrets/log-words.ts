/** The usual words of logs and protocols, in lower case. */

const setOf = (...lines: string[]): ReadonlySet<string> => new Set(lines.join(' ').split(' '));

/** These say what happened to a message, and are nobody's name or data. They are shown in any case, and also in quotes. */
export const STEP_WORDS = setOf(
  'log trace debug dbg info inf notice warn wrn warning error errors err erro fatal ftl critical crit severe panic',
  'get post put patch delete head options connect http https grpc rpc tcp udp tls ssl dns ws wss sql json',
  'select insert into update set from where values join begin commit rollback savepoint upsert',
  'ok true false null nil none undefined unknown yes no not never can cannot could couldn did didn isn wasn unable',
  'send sends sending sent call calls calling called publish publishing published start starts starting started',
  'receive receives receiving received recv got handle handling handled process processing processed about to',
  'complete completed finish finished done success successful successfully succeeded ack nack acknowledged',
  'skip skipping skipped fail fails failing failed failure retry retrying retried reject rejecting rejected',
  'accepted created updated deleted added modified removed found missing exists already duplicate conflict',
  'refused denied declined forbidden unauthorized unauthenticated invalid valid expired revoked issued granted',
  'timeout timed out deadline exceeded unavailable unreachable aborted cancelled canceled closed reset disabled',
  'bad request response reply gateway internal server service too many requests content allowed required exception',
);

/** Technical words that a list of common English lacks. */
export const TECHNICAL_WORDS = setOf(
  'api apis app apps arg args async auth authn authz backend backoff bool boolean buf cfg cmd config configs conn cpu',
  'cron ctx db dedupe deserialize dev dequeue dequeued dest dir dst dto endpoint endpoints enqueue enqueued enqueuing',
  'env eof exec fd frontend func goroutine handler handlers healthcheck healthz hostname html id ids idempotency',
  'idempotent idx impl init io ip ipv4 ipv6 len lib livez localhost login logout lookup metadata middleware mgr msg',
  'mutex namespace namespaces noop num oauth oauth2 offline online param params payload pid pkg prev proc proto',
  'readyz rebalance rebalancing reconnect reconnecting redelivered redelivery replica replicas replicate replicated',
  'replication repo req requeue requeued requeuing res resend resending resp resync retryable runtime rx seq serialize',
  'signin signup src srv stderr stdin stdout str svc sync synced syncing sys timeouts timestamp tmp ttl tx txn uid',
  'unhandled unhealthy unmarshal unprocessable unregister unsubscribe unsubscribed upload uploaded upstream uri url',
  'username util utf8 uuid validator webhook webhooks websocket workflow xml yaml email emails checkout download',
  'admin callback changelog checkpoint datastore failover fallback lifecycle precommit prefetch readonly rollout',
  'self kwargs exc errno traceback stacktrace backtrace',
  'addr amt attr attrs cvc cvv desc iban idp lat lng lvl meta pin qty ref refs rid sid ssn tid txid val ver zip',
  'ping pong heartbeat heartbeats keepalive handshake',
  'amqp jwt mqtt oidc saml smtp ssh graphql csrf cors cdn sms otp sku s3 sqs sns md5 sha1 sha256 base64 e2e',
  'econnrefused econnreset enoent enotfound epipe etimedout eacces eaddrinuse sigint sigkill sigterm oom',
  'del decr expire getex hdel hget hgetall hset incr lpop lpush mget mset psetex rpop rpush sadd setex setnx zadd',
  'kafka memcached mongo mongodb mysql nats nginx postgres postgresql rabbitmq redis sqlite valkey',
  'apiserver configmap configmaps containerd daemonset daemonsets docker etcd finalizer finalizers k8s kube kubectl',
  'kubelet kubernetes replicaset replicasets scheduler statefulset statefulsets subresource txns',
  'bash bun cjs cts deno dotnet gradle gradlew java js jsx mjs mocha mts mvn mvnw npm npx pnpm pytest py python',
  'python3 rspec sh ts tsx unittest uv vitest com org',
);
