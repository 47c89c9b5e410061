import type { IncomingMessage, ServerResponse } from 'node:http';
import { isLoopback } from './address.ts';
import { send, UNAUTHORIZED } from './http.ts';
import type { Intake } from './intake.ts';

/** A read-only page served on the receiver's port. */
export interface Page {
  readonly contentType: string;
  /** Served without a token, as a health check must be. */
  readonly isPublic?: boolean;
  readonly render: () => string | Promise<string>;
}

export interface PageAccess {
  readonly intake: Intake;
  /** Requires a loopback `Host` header, so that a website cannot read the page through DNS rebinding. */
  readonly isLocalOnly: boolean;
}

export async function servePage(
  page: Page,
  { intake, isLocalOnly }: PageAccess,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  if (page.isPublic !== true) {
    if (!intake.authorize(request.headers.authorization)) return send(response, UNAUTHORIZED);
    const host = (request.headers.host ?? '').replace(/:\d+$/, '').replace(/^\[|\]$/g, '');
    if (isLocalOnly && !isLoopback(host))
      return send(response, { status: 403, message: 'open this page as localhost or 127.0.0.1, or set a token' });
  }
  try {
    const body = await page.render();
    response
      .writeHead(200, {
        'content-type': page.contentType,
        'cache-control': 'no-store',
        'x-content-type-options': 'nosniff',
      })
      .end(body);
  } catch (error) {
    await send(response, { status: 500, message: String(error) });
  }
}
