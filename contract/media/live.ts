export const apiTag = { name: 'live', description: 'Live broadcasts 直播' }
