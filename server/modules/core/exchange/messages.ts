/** The user-facing message for each finding: what happened, and what to do. */
import type { LocalizedText } from '#platform'
import type { Finding } from './protocol.ts'

const messages: Record<Finding['code'], [string, string]> = {
  TAKEN: ['第 # 号包已导入。', 'Package # was imported.'],
  RECEIPT: ['对方已接收第 # 号及之前的交换包。', 'The other zone has received all packages up to #.'],
  TWICE: ['第 # 号包重复导入，数据未变更。', 'Package # was already imported. Nothing was changed.'],
  LATE: ['第 # 号包已补充导入，未覆盖较新数据。', 'Package # was imported out of order. Newer data was kept.'],
  GAP: ['缺少第 # 号包，请将回执送交对方以便重发。', 'Package # is missing. Send a receipt to request it again.'],
  ASKED: ['对方缺少第 # 号包，请重新下载并送交。', 'The other zone is missing package #. Download and resend it.'],
  EMPTIED: [
    '第 # 号包内容已到期清除，重新下载仅用于补齐编号。请优先导入原光盘；如已遗失，请重新配对以重发名册，其他事项核对后重新办理。',
    'Package # has expired; downloading it only fills the sequence gap. Import the original disc if available. Otherwise pair again to resend the rosters, then check and redo other items.',
  ],
  THEY_WERE_RESTORED: [
    '对方可能恢复过备份，涉及第 # 号包。请对方核对备份后办理的业务。',
    'The other zone may have been restored from a backup (package #). Ask them to check work done since the backup.',
  ],
  WE_WERE_RESTORED: [
    '对方已接收的部分交换包在本网无记录，本网可能恢复过备份。备份后发送的数据仍在对方留存，请核对后重新办理。',
    'The other zone has packages not recorded here, so this zone may have been restored from a backup. Data sent since then remains there. Check and redo that work.',
  ],
  NOT_A_PACKAGE: ['导入失败：该文件不是交换包，请选择 .yglx 文件。', 'Import failed: not an exchange package. Select a .yglx file.'],
  DAMAGED: [
    '导入失败：文件已损坏或不完整，请对方重新下载并刻盘。',
    'Import failed: the file is damaged or incomplete. Ask the sender for a new disc.',
  ],
  FORGED: [
    '导入失败：文件签名后被篡改，请保留介质并报告安全管理员。',
    'Import failed: the file was altered after signing. Keep the disc and report it to the security administrator.',
  ],
  CARRIED_BACK: ['导入失败：该文件由本网生成，请在对方网络导入。', 'This file was created in this zone. Import it in the other zone.'],
  WRONG_ZONE: [
    '导入失败：接收方不是本网，或密钥已停用。请退回文件；如本网已更换密钥，请重新配对。',
    'The file is for another zone or a retired key. Return it, and pair again if the keys have changed.',
  ],
  UNKNOWN_SENDER: [
    '导入失败：签名方与配对方不符。如对方已更换密钥，请重新配对；否则请报告安全管理员。',
    'The file is not signed by the paired zone. Pair again if its keys have changed; otherwise report it to the security administrator.',
  ],
  NOT_RELEASED: [
    '# 条数据不在内网准许导出范围内，已丢弃。请报告安全管理员。',
    'Items discarded as not cleared for export: #. Report this to the security administrator.',
  ],
}

export function formatFinding({ code, numbers }: Finding): LocalizedText {
  if (code === 'RECEIPT' && numbers.length === 0) return { zh: '回执已读取。', en: 'The receipt was read.' }
  const few = [...numbers.slice(0, 10), ...(numbers.length > 10 ? ['…'] : [])]
  const [zh, en] = messages[code]
  return { zh: zh.replace('#', few.join('、')), en: en.replace('#', few.join(', ')) }
}
