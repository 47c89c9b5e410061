// Preloaded into a measured process. It is CommonJS, because starting the ES module loader would add to `node -e 0`.
process.on('exit', () => {
  const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
  const fs = process.getBuiltinModule('node:fs');
  // On Linux, maxRSS starts at the parent's size.
  const status = process.platform === 'linux' ? fs.readFileSync('/proc/self/status', 'utf8') : '';
  fs.writeSync(3, `${userCPUTime + systemCPUTime} ${/VmHWM:\s*(\d+)/.exec(status)?.[1] ?? maxRSS}`);
});
