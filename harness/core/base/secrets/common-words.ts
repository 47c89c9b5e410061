/**
 * The English words with which programs say what they do, in their base forms. They say nothing about a person, so one
 * line is enough to show them. Any other English word must occur in two runs.
 */
const GRAMMAR = `a above across after again against ago all almost along already also although always among an and another any
  anymore anything anyway anywhere are around as at away back be because been before behind being below beside between beyond
  both but by can could did do does down due during each either else elsewhere enough even ever every everything except far
  few for from further had has have here how however if in inside instead into is it its itself just later least less many may
  maybe me might more most much must my near neither never nor not nothing now of off often on once only onto or other
  otherwise our out outside over own per perhaps please rather same several shall should since so some something soon still
  such sure than that the their them then there therefore these they this those though through to together too toward twice under
  unless until up upon us very via was we well were what when where whether which while who why will with within without would
  yet you your zero one two three four five six seven eight nine ten first second third half`;

const IRREGULAR = `doing going used using uses tried tries died dying became began begun bound broke broken brought built came caught chose chosen done drawn drew fell froze frozen gave
  given gone held hidden hung kept known left lost made meant overridden overwritten paid ran rebuilt resent said saw seen shown
  slept sold spent stuck taken threw thrown took undone went woke won written wrote children indices`;

const VERBS = `abandon abort accept access acknowledge acquire activate add adjust admit adopt advance advertise aggregate alert
  allocate allow alter analyze announce answer appear append apply approve archive arrive ask assemble assert assign assume
  attach attempt audit authenticate authorize await balance become begin bind block book boot bootstrap bounce break bring
  broadcast browse buffer build bump buy bypass cache calculate call cancel capture carry catch cause change charge check choose
  claim clean clear click clone close collect combine come commit compact compare compensate compile complete compose compress
  compute configure confirm connect construct consume contact contain continue convert coordinate copy correct corrupt count
  crash create credit cut deactivate debit decide declare decline decode decrease decrement decrypt deduct defer define degrade
  delay delegate delete deliver demote deny depend deploy deprecate describe destroy detach detect determine dial differ
  disable discard disconnect discover dispatch display dispose distribute drain draw drop dump echo edit elapse elect emit
  enable encode encounter encrypt end enforce enrich enrol enroll ensure enter escalate establish estimate evaluate evict exceed
  exchange exclude execute exhaust exist exit expand expect expire export expose extend extract fail fall fence fetch fill
  filter finalize find finish fire fit fix flag flush follow forbid force forget fork format forward free freeze fulfil fulfill
  gather generate get give go gossip grant greet halt hand handle hang happen hash heal help hide hit hold identify ignore
  implement import include increase increment index inform ingest initialize initiate inject insert inspect install intercept
  interrupt invalidate invite invoke issue iterate join keep kick kill know lack lag launch lead leak learn lease leave let
  limit link list listen load locate lock log look lose maintain make manage map mark match mean measure merge migrate mirror
  miss mock modify monitor mount move need negotiate normalize note notify observe obtain occur offer omit open operate order
  override overwrite pack park parse pass patch pause pay peek perform permit persist pick place plan play poll pop populate
  post postpone preempt prepare prevent print probe proceed process produce promise promote propagate propose protect provide
  provision prune publish pull purchase purge push put query queue quit quote raise reach read reap receive reclaim recommend
  reconcile record recover recycle redeem redirect reduce refresh refund refuse register reject relay release remain remember
  remind remove render renew repair repeat replace reply report request require reserve resolve respond restore restrict resume
  retain retire retrieve return reverse revert review revoke roll rotate route run sample save say scale scan schedule score
  seal search see seed seek seem select sell send serve set settle share ship show shut sign signal simulate skip sleep sort
  spawn specify split stage stall start stay step stop store stream submit subscribe succeed supply support suppress suspend
  swap sweep switch synchronize tag take tear tell terminate test throttle throw tick toggle touch trace track transfer
  transform translate transmit trigger trim trip truncate trust try turn undo update upgrade use validate verify view visit void
  vote wait wake want warm warn watch win wipe withdraw withhold work wrap write yield`;

const NOUNS = `account acknowledgement action activity adapter address administrator admission age agent algorithm alias allocation amount
  analytics annotation application approval argument array article assertion asset assignment attachment attribute
  authentication authorization availability background backlog backup ballot bank barrier base basket batch beat bill binary bit
  blob body bootstrap box branch breaker broker browser bucket budget bug bundle bus business button byte calculation
  cancellation candidate capacity card carrier cart case catalog catalogue category certificate chain challenge channel
  character chat checksum child chunk circuit city class cleanup client clock cloud cluster code collection column command comment
  communication compaction compensation completion component condition configuration confirmation conflict connection consensus
  consent console constraint content context contract control conversion cookie coordinator core cost country coupon courier creation
  credential currency cursor customer cycle daemon dashboard data database date day deadline deadlock decision default
  definition deletion delivery delta dependency deployment depot depth description destination detail device difference digest
  direction directory discount discovery disk document domain draft driver duplicate duration edge effect election element
  encryption engine entity entry environment epoch error event eviction exception execution executor expiration expiry
  expression extension factor factory failure fault feature fee feed field file finally flight flow folder form frame function
  garbage gate gateway generation generator graph ground group guard head header health heap hello history home hook hop host
  hour identifier identity image inbox info information initialization input instance instruction integer integration
  integrity interface interval inventory invitation invocation invoice item iteration job journal key kind label lane language
  latency layer ledger length letter level library licence license line location loop loss machine mail mailbox maintenance majority margin
  master maximum max mechanism media member membership memory menu message method metric migration millisecond min minimum
  minute mismatch mode model module month name negotiation network node nonce notice notification null number object offset
  operation operator option origin orphan outage outbox outcome output overflow owner package packet page pair parameter parcel
  parent part participant partition password path patient pattern payment payout peer percent period permission phase pipe pipeline
  platform plug pod point policy pool port position prefix presence pressure preview price priority problem procedure product
  profile program progress project promotion prompt property proposal protocol proxy purpose quantity quorum quota range rank
  rate ratio reason receipt recipient recommendation reconciliation recovery reference region registration registry rejection
  repository reservation resolution resource response rest result revision right risk role room root rotation round row rule
  scheme schema scope screen script seat second secret section security segment selection selector sequence series server
  service session setting settlement setup shard shell shipment shop shutdown side signature site size slave slot snapshot
  socket source space span spec speed stack standby startup state statement statistics stats status stock storage strategy street
  string structure stub subject submission subscription success suffix sum summary supervisor symbol syntax system table tail
  target task team tax template tenant term termination text thing thread threshold ticket time timer title token tool top topic total
  trail traffic transaction transition transport tree tunnel type unit usage user validation value variable vault vector vendor
  verification version violation volume voucher wallet warehouse way web week weight widget window wire word world year zone`;

const ADJECTIVES = `able abnormal absent active actual additional ahead alive anonymous asynchronous atomic automatic available bad basic best
  big blank blocking busy clean cold common compatible concurrent consistent critical current custom dead deep different direct
  dirty double dry durable dynamic early eligible empty entire equal eventual exact excessive exclusive explicit external extra
  false fast fatal final fine foreign fresh full general generic global good graceful great hard healthy heavy high hot idle
  illegal immediate impossible inactive inbound incoming incompatible incomplete inconsistent incorrect initial insufficient
  internal large last late latest lazy leading light like live local logical long low main malformed manual missing multiple
  native necessary new next normal numeric objective obsolete okay old optional original outbound outdated outgoing outstanding
  overall parallel partial past pending periodic permanent persistent physical plain possible previous primary prior private
  proper public quick quiet random raw ready real recent redundant regular remote safe secondary secure separate serial short
  silent similar simple single slow small soft special specific stable stale standard static strict subjective successful
  sufficient suitable synchronous temporary transient true unique usable useful usual valid verbose virtual visible whole wrong`;

let words: ReadonlySet<string> | undefined;

const PREFIX = /^(?:re|un|pre|sub|non)(?=.{3})/;
const ENDINGS = 's es ies ed ied ing ings er ers ier est ly edly able'.split(' ');
const STEM_CHARS_MIN = 3;

/** `stopped` may be a form of `stop`, `saving` of `save`, and `replies` of `reply`. */
function baseFormsOf(word: string): readonly string[] {
  const stems = ENDINGS.filter((ending) => word.endsWith(ending) && word.length - ending.length >= STEM_CHARS_MIN).map(
    (ending) => word.slice(0, -ending.length) + (/^ie/.test(ending) ? 'y' : ''),
  );
  return [word, ...stems.flatMap((stem) => [stem, `${stem}e`, stem.replace(/(.)\1$/, '$1')])];
}

/** Whether a word in lower case is one of these, or a form such as `unlocked` or `workers`. */
export function isCommonWord(word: string): boolean {
  const known = (words ??= new Set([GRAMMAR, IRREGULAR, VERBS, NOUNS, ADJECTIVES].join(' ').split(/\s+/)));
  return [word, word.replace(PREFIX, '')].flatMap(baseFormsOf).some((base) => known.has(base));
}
