accept: { unread-rule: ["while status is running"] }
