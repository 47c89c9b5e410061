import { describe, expect, test } from '@jest/globals';
import { failureWordIn, statesFailure } from './index.ts';

describe('a text states a failure', () => {
  test.each([
    ['posting failed', 'failed'],
    ['the card of this customer was declined by its bank', 'declined'],
    ['PAYMENT_FAILED', 'FAILED'],
    ['paymentFailed', 'Failed'],
    ['java.io.IOException: closed', 'Exception'],
    ['error: no stock', 'error'],
    ['no stock, order rejected', 'rejected'],
    ['no errors at first, then a timeout', 'timeout'],
    ['we could not post it', 'could not'],
    ['posting not successful', 'not successful'],
    ['Buchung fehlgeschlagen', 'fehlgeschlagen'],
    ['Buchung nicht erfolgreich', 'nicht erfolgreich'],
    ['Zahlung ABGELEHNT', 'ABGELEHNT'],
    ['paiement refusé', 'refusé'],
    ['pago rechazado', 'rechazado'],
    ['ошибка записи', 'ошибка'],
    ['支付失败', '失败'],
  ])('in "%s"', (text, word) => {
    expect(failureWordIn(text)).toBe(word);
    expect(statesFailure(text)).toBe(true);
  });

  test.each([
    '',
    'posting done',
    'no errors',
    'finished without any error',
    '12 passed, 0 failed',
    'error: null',
    'errors=0',
    'timeout=30',
    'see /docs/errors',
    'failover to the replica',
    'Terry Ferrari',
    'Buchung erfolgreich',
    'keine Fehler',
    'ohne Fehler gebucht',
    'Fehler: 0',
    'terminé sans erreur',
    '没有错误',
  ])('but not "%s"', (text) => {
    expect(statesFailure(text)).toBe(false);
  });
});
