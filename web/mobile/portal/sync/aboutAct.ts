/** Describes an offline command for the user: “点名：3 人”, “请假”, “会议记录（主题党日：修水渠）”. */
import { dynamicKey, type useT } from '../../../shared/i18n.ts'
import type { Waiting } from '../../../shared/offline/exchange.ts'
import { gatheringOf } from '../../../shared/offline/offline.ts'
import { isKind, type Verb } from './kinds.ts'

export function aboutAct(act: Waiting, t: ReturnType<typeof useT>): string {
  const { title = '', rows = [], action } = (act.body ?? {}) as { title?: string; rows?: unknown[]; action?: string }
  const step = action === undefined ? '' : t(dynamicKey(`mobile.floating.step.${action}`))
  const verb = isKind(act.operation) ? (act.operation.split('.')[1] as Verb) : 'other'
  const what = t(`mobile.sync.act.${verb}`, { title, count: rows.length, step })
  const about = title === '' ? (gatheringOf(act)?.title ?? '') : ''
  return about === '' ? what : t('mobile.sync.of', { what, about })
}
