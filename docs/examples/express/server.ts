import { createApp } from './app';

createApp().listen(3000, '127.0.0.1');
