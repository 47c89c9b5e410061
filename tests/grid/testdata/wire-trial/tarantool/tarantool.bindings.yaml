accept: { unread-arrow: ["CONFIRM"] }
