/** A docs folder in which one diagram matches the recording, and the others describe flows that it does not contain. */
import { copyFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { extname, join } from 'node:path';
import type { System } from './systems.ts';

const TOPICS = ['coupons', 'refunds', 'invoices', 'reviews', 'addresses', 'wishlists', 'subscriptions'];

type Flow = (topic: string, system: System) => string;

/** Five of the seven flows have the recorded services, and two of those also make a recorded call. */
const FLOWS: Readonly<Record<string, Flow>> = {
  create: (topic, { participants: { user, entry, service, database }, sharedCalls }) => `
    actor ${user}
    ${user}->>${entry}: POST /${topic}
    ${entry}->>${service}: POST /internal/${topic}
    ${service}->>${database}: INSERT ${topic}
    ${sharedCalls[0] ?? ''}
    alt accepted
        ${service}-->>${entry}: 201 Created
        ${entry}-->>${user}: 201 Created
    else rejected
        ${service}-->>${entry}: 422 Unprocessable Content
        ${entry}-->>${user}: 422 Unprocessable Content
    end`,
  read: (topic, { participants: { user, entry, database } }) => `
    actor ${user}
    ${user}->>${entry}: GET /${topic}/{id}
    ${entry}->>Redis: GET ${topic}:{id}
    opt not cached
        ${entry}->>${database}: SELECT ${topic}
        ${database}-->>${entry}: row
        ${entry}->>Redis: SET ${topic}:{id}
    end
    ${entry}-->>${user}: 200 OK`,
  cancel: (topic, { participants: { user, entry, service, database }, sharedCalls }) => `
    actor ${user}
    ${user}->>${entry}: DELETE /${topic}/{id}
    ${entry}->>${service}: POST /internal/${topic}/{id}/cancel
    par
        ${service}->>${database}: DELETE ${topic}
    and
        ${sharedCalls[1] ?? ''}
    end
    ${service}-)Kafka: publish ${topic}-cancelled
    ${service}-->>${entry}: 204 No Content
    ${entry}-->>${user}: 204 No Content`,
  approve: (topic, { participants: { entry, service, database } }) => `
    actor Admin
    Admin->>${entry}: PUT /admin/${topic}/{id}
    ${entry}->>Auth: Verify the admin's token
    Auth-->>${entry}: Roles
    ${entry}->>${service}: Approve the ${topic}
    ${service}->>${database}: Save the decision
    ${service}-->>${entry}: Approved
    ${entry}-->>Admin: 200 OK`,
  expire: (topic, { participants: { service, database } }) => `
    Scheduler->>${service}: POST /jobs/expire-${topic}
    ${service}->>${database}: SELECT ${topic}
    loop each expired row
        ${service}->>${database}: UPDATE ${topic}
        ${service}-)Kafka: publish ${topic}-expired
    end
    ${service}-->>Scheduler: 200 OK`,
  index: (topic) => `
    Kafka-)Indexer: ${topic}-changed
    Indexer->>Catalog: GET /export/${topic}/{id}
    Catalog-->>Indexer: 200 OK
    Indexer->>Search: PUT /${topic}/_doc/{id}
    Search-->>Indexer: 200 OK`,
  report: (topic) => `
    actor Analyst
    Analyst->>Dashboard: Open the ${topic} report
    Dashboard->>Reporting: Request the monthly totals
    Reporting->>Warehouse: Aggregate the ${topic}
    Warehouse-->>Reporting: Totals
    Reporting-->>Dashboard: Chart data
    Dashboard-->>Analyst: Show the report`,
};

export const DIAGRAMS = 1 + TOPICS.length * Object.keys(FLOWS).length;

/** Writes the system's diagram, and one Markdown page for each other flow. */
export function writeDocsFolder(folder: string, system: System): void {
  for (const topic of TOPICS) {
    mkdirSync(join(folder, topic), { recursive: true });
    for (const [name, flow] of Object.entries(FLOWS))
      writeFileSync(
        join(folder, topic, `${name}.md`),
        `# ${name} ${topic}\n\n\`\`\`mermaid\nsequenceDiagram${flow(topic, system)}\n\`\`\`\n`,
      );
  }
  copyFileSync(system.diagram, join(folder, `recorded${extname(system.diagram)}`));
}
