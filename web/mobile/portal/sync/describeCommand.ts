/** Describes an offline command for the user: “点名：3 人”, “请假”, “会议记录（主题党日：修水渠）”. */
import { dynamicKey, type useT } from '../../../shared/i18n.ts'
import type { PendingCommand } from '../../../shared/offline/syncProtocol.ts'
import { findCommandGathering } from '../../../shared/offline/accountStore.ts'
import { isKnownCommand, type CommandVerb } from './kinds.ts'

export function describeCommand(command: PendingCommand, t: ReturnType<typeof useT>): string {
  const { title = '', rows = [], action } = (command.body ?? {}) as { title?: string; rows?: unknown[]; action?: string }
  const step = action === undefined ? '' : t(dynamicKey(`mobile.floating.step.${action}`))
  const verb = isKnownCommand(command.operation) ? (command.operation.split('.')[1] as CommandVerb) : 'other'
  const what = t(`mobile.sync.act.${verb}`, { title, count: rows.length, step })
  const about = title === '' ? (findCommandGathering(command)?.title ?? '') : ''
  return about === '' ? what : t('mobile.sync.of', { what, about })
}
