export { API_SERVER_MUTANTS } from './mutants.ts';
export { ApiRequest, ApiResponse } from './routes.ts';
export { createApiServer } from './server.ts';
export type { ApiServer, ApiServerOptions } from './server.ts';
