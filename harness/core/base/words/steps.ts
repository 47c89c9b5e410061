/** The words for the stages of a message, in any tense. Each constant is the source of a regular expression. */

export const SENDING_WORDS =
  'sen(?:t|ds?|ding)|publish(?:es|ed|ing)?|call(?:s|ed|ing)?|start(?:s|ed|ing)?|begin(?:s|ning)?|about to|emit(?:s|ted|ting)?|invok(?:es?|ed|ing)|request(?:s|ed|ing)?|tx|out';

export const RECEIVING_WORDS = 'rec(?:vd?|eiv(?:es?|ed|ing))|handl(?:es?|ed|ing)|consum(?:es?|ed|ing)|got|rx';

export const SUCCESS_WORDS = 'ok|done|succe(?:ss|ssful|ssfully|eds?|eded)|complet(?:es?|ed|ing)|finish(?:es|ed|ing)?';

/** They name any message. */
export const MESSAGE_WORDS =
  'messages?|msg|events?|req|rpc|commands?|cmd|packets?|frames?|reply|resp(?:onse)?|method|new';

/** They only link the other words of a sentence. */
export const LINKING_WORDS = 'an?|the|for|to|from|of|on|with|in|into|at|by|via|as|and';
