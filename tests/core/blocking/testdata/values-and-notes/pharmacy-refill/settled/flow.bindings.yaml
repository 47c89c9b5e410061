accept: { unread-rule: ["Dispensing must not start until the interaction check has returned"] }
