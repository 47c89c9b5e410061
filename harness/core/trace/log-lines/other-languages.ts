/** The words with which logs in other languages say that a step failed or was left out. None is an English word. */

/** By language: whole words, as regular expressions. */
const WORDS = {
  German:
    'nicht|keine?[mnrs]?|fehler|fehlgeschlagen|gescheitert|abgelehnt|abgebrochen|verweigert|übersprungen|ungültig',
  French: 'échecs?|échouée?s?|erreurs?|refusée?s?|rejetée?s?|ignorée?s?|annulée?s?|aucune?|invalide',
  Spanish: 'fall[oó]|fallid[oa]s?|rechazad[oa]s?|denegad[oa]s?|omitid[oa]s?|cancelad[oa]s?|inválid[oa]s?',
  Portuguese: 'não|erros?|falh(?:a|as|ou)|recusad[oa]s?|rejeitad[oa]s?|negad[oa]s?|ignorad[oa]s?',
  Italian: 'error[ei]|fallit[oaie]|rifiutat[oaie]|annullat[oaie]|saltat[oaie]|impossibile',
  Dutch: 'niet|geen|fout|mislukt|geweigerd|overgeslagen|geannuleerd',
  Polish: 'nie|błąd|niepowodzenie|nieudan[aey]|odrzucon[aoy]|pominięt[aoy]',
  Turkish: 'hata|başarısız|reddedildi|atlandı',
  Indonesian: 'tidak|gagal|ditolak',
  Russian: String.raw`не|нет|сбой|(?:ошибк|отклон|отказ|пропущ|отмен|неудач)\p{L}*`,
};

/** Chinese, Japanese and Korean words have no boundaries. */
const SIGNS =
  '失[败敗]|错误|錯誤|异常|異常|拒[绝絕否]|跳[过過]|超[时時]|[无無]法|未能|エラー|スキップ|できません|실패|오류|거부';

/** Finds such a word. */
export const FOREIGN_ALARM = new RegExp(
  String.raw`(?<![\p{L}\p{N}])(?:${Object.values(WORDS).join('|')})(?![\p{L}\p{N}])|${SIGNS}`,
  'iu',
);
