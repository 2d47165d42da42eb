import type { Words } from '#contract/vocabulary'
import { startCaseLabelKey } from '../../../shared/core/cases/membership.ts'
import { useT } from '../../../shared/i18n.ts'

/** For procedures whose name does not read well after 新建. */
const labels: Readonly<Record<string, Words>> = {
  event: { zh: '事件接报', en: 'Report an incident' },
  handover: { zh: '交班登记', en: 'Hand over' },
  'shift-swap': { zh: '申请换班', en: 'Request a swap' },
  disclosure: { zh: '新建公开事项', en: 'New disclosure' },
  whistle: { zh: '发起吹哨', en: 'Call for help' },
  'co-building': { zh: '登记单位报到', en: 'Register a partner' },
  topic: { zh: '发起议事', en: 'New topic' },
  figure: { zh: '提交数据纠错', en: 'Request a correction' },
  'info-request': { zh: '下发报表任务', en: 'Request a report' },
  'info-answer': { zh: '报送材料', en: 'Submit a report' },
  'info-objection': { zh: '反映减负问题', en: 'Report a burden' },
  film: { zh: '申报教育片选题', en: 'Propose a film' },
  'branch-visit': { zh: '预约集体参观', en: 'Book a group visit' },
}

/** Returns a function that names the button which opens a case of a procedure. */
export function useCreateLabel(): (procedure: { code: string; words: Words }) => string {
  const t = useT()
  return ({ code, words }) => {
    const label = labels[code] ?? startCaseLabelKey(code)
    return label === undefined ? t('frame.create', { name: t(words) }) : t(label)
  }
}
