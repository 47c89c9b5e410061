/** The words with which logs in other languages say that a step failed or was left out. None is an English word. */

/** By language: whole words, as regular expressions. */
const FAILURES = {
  German: 'fehler|fehlgeschlagen|gescheitert|abgelehnt|abgebrochen|verweigert|übersprungen|ungültig',
  French: 'échecs?|échouée?s?|erreurs?|refusée?s?|rejetée?s?|ignorée?s?|annulée?s?|invalide',
  Spanish: 'fall[oó]|fallid[oa]s?|rechazad[oa]s?|denegad[oa]s?|omitid[oa]s?|cancelad[oa]s?|inválid[oa]s?',
  Portuguese: 'erros?|falh(?:a|as|ou)|recusad[oa]s?|rejeitad[oa]s?|negad[oa]s?|ignorad[oa]s?',
  Italian: 'error[ei]|fallit[oaie]|rifiutat[oaie]|annullat[oaie]|saltat[oaie]|impossibile',
  Dutch: 'fout|mislukt|geweigerd|overgeslagen|geannuleerd',
  Polish: 'błąd|niepowodzenie|nieudan[aey]|odrzucon[aoy]|pominięt[aoy]',
  Turkish: 'hata|başarısız|reddedildi|atlandı',
  Indonesian: 'gagal|ditolak',
  Russian: String.raw`сбой|(?:ошибк|отклон|отказ|пропущ|отмен|неудач)\p{L}*`,
};

/** The source of a regular expression. */
export const FOREIGN_NEGATIONS = 'nicht|keine?[mnrs]?|aucune?|não|niet|geen|nie|tidak|не|нет';

/** After a negation, these state a failure, as in `nicht erfolgreich`. This is the source of a regular expression. */
export const FOREIGN_SUCCESSES =
  'erfolgreich|möglich|gefunden|réussie?|trouvée?|encontrad[oa]|riuscit[oa]|trovat[oa]|gelukt|gevonden|udało|berhasil|удалось';

/** Chinese, Japanese and Korean words have no boundaries. */
const SIGNS =
  '失[败敗]|错误|錯誤|异常|異常|拒[绝絕否]|跳[过過]|超[时時]|[无無]法|未能|エラー|スキップ|できません|실패|오류|거부';

const patternOf = (words: readonly string[]): RegExp =>
  new RegExp(String.raw`(?<![\p{L}\p{N}])(?:${words.join('|')})(?![\p{L}\p{N}])|${SIGNS}`, 'iu');

/** Finds a word for a failure. */
export const FOREIGN_FAILURE = patternOf(Object.values(FAILURES));

/** Finds a word for a failure, or a negation. */
export const FOREIGN_ALARM = patternOf([...Object.values(FAILURES), FOREIGN_NEGATIONS]);
