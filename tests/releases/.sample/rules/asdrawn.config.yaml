version: 1
specs: redeem.mmd
trace: first.log
mask: { show: [till] }
accept: { stray-event: all }
