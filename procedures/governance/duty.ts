/** The console group shared by 指挥调度, 交接班 and 换班. */
export const dutyGroup = { area: 'governance', group: { zh: '指挥和值班', en: 'Command and duty' } } as const
