export const apiTag = { name: 'announcements', description: '通知公告 / Announcements' }
