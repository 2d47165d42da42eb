/** The console group shared by 指挥调度, 交接班 and 换班. */
export const dutyGroup = { area: 'governance', group: { zh: '值班调度', en: 'Duty and dispatch' } } as const
