export const apiTag = { name: 'forms', description: '表单 / Forms' }
