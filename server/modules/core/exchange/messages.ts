/** The user-facing message for each finding: what happened, and what to do. */
import type { LocalizedText } from '#platform'
import type { Finding } from './protocol.ts'

const messages: Record<Finding['code'], [string, string]> = {
  TAKEN: ['第 # 号包已导入。', 'Package # was imported.'],
  RECEIPT: ['对方已收到第 # 号及以前的包。', 'The other zone holds every package up to #.'],
  TWICE: ['第 # 号包以前导入过，这次没有任何改动。', 'Package # was imported before; nothing was changed.'],
  LATE: [
    '第 # 号包比后面的包到得晚，已补上；其中已有更新的内容没有被改回去。',
    'Package # came after a later one and was taken; nothing newer was overwritten.',
  ],
  GAP: ['还缺第 # 号包。请把回执带给对方，对方会重发。', 'Still missing: package #. Carry a receipt across, which asks for it.'],
  ASKED: ['对方缺第 # 号包，请重新下载带去。', 'The other zone lacks package #; download it and carry it again.'],
  EMPTIED: [
    '第 # 号包的内容已到期清除，再下载只是补编号的空包。原来的光盘还在的，请先导入光盘；不在的，重新配对让名册全部重发，其他事项请核对后重新办理。',
    'Package # was emptied when its time was up; its download only closes the gap. Import its first disc if you have it. If not, pair again, which sends all rosters anew, and check and redo the rest.',
  ],
  THEY_WERE_RESTORED: [
    '对方看来恢复过备份，涉及第 # 号包。请对方核对备份之后办过的事。',
    'The other zone seems to have been restored from a backup (package #). Ask there what was done after it.',
  ],
  WE_WERE_RESTORED: [
    '对方收到过本网已无记录的包：本网看来恢复过备份。备份之后发出的内容仍留在对方，请核对后重新办理。',
    'The other zone holds packages of which this one knows nothing: it seems to have been restored from a backup. What was sent after it still stands there; check it and do it again.',
  ],
  NOT_A_PACKAGE: [
    '这个文件不是交换包，没有导入。请选择 .yglx 文件。',
    'This file is no package and was not imported. Choose a .yglx file.',
  ],
  DAMAGED: [
    '文件已损坏或不完整，没有导入。请对方重新下载、重新刻盘。',
    'The file is damaged or incomplete and was not imported. Have it downloaded and written again.',
  ],
  FORGED: [
    '文件在签名之后被人改动过，没有导入。请保留介质并报告安全管理员。',
    'The file was altered after it was signed and was not imported. Keep the disc and tell the security administrator.',
  ],
  CARRIED_BACK: ['这是本网自己发出的文件，没有导入。请带到对方导入。', 'This zone made the file itself. Import it in the other zone.'],
  WRONG_ZONE: [
    '这个文件是发给别的网的，或用的是本网已停用的密钥，没有导入。请退回；如本网换过密钥，请重新配对。',
    'The file is for another zone, or for a key that this one no longer has. Give it back; after a change of keys, pair again.',
  ],
  UNKNOWN_SENDER: [
    '签名的不是已配对的对方，没有导入。如对方换过密钥，请重新配对；否则请报告安全管理员。',
    'It is not signed by the zone that this one is paired with. If its keys were changed, pair again; otherwise tell the security administrator.',
  ],
  NOT_RELEASED: [
    '有 # 条内容不在准许带出内网的清单上，已丢弃。请报告安全管理员。',
    'Items that are not on the list of released things were dropped: #. Tell the security administrator.',
  ],
}

export function formatFinding({ code, numbers }: Finding): LocalizedText {
  if (code === 'RECEIPT' && numbers.length === 0) return { zh: '回执已读取。', en: 'The receipt was read.' }
  const few = [...numbers.slice(0, 10), ...(numbers.length > 10 ? ['…'] : [])]
  const [zh, en] = messages[code]
  return { zh: zh.replace('#', few.join('、')), en: en.replace('#', few.join(', ')) }
}
