export const apiTag = { name: 'terminals', description: 'Station terminals 远程教育站点' }
