/** Controls on the audit log and the access log. */
import type { SecurityControl } from '#contract/data/selfcheck'
import { assertNoTransaction, say, type Services, WitnessError } from '#platform'
import { appRegulation, citeArticle, citeBaseline, metIf } from './wording.ts'

/** A nightly verification, with one night to spare. */
const maxReportAgeMilliseconds = 48 * 3_600_000
const minRetentionDays = 365

async function readWitness({ audit }: Services, now: Date): Promise<Pick<SecurityControl, 'state' | 'finding'>> {
  assertNoTransaction('the audit witness')
  if (audit === undefined) return { state: 'NOT_MET', finding: say('未配置审计见证服务。', 'No audit witness is configured.') }
  try {
    const [report] = (await audit.look()).reports
    if (report === undefined || now.getTime() - Date.parse(report.at) > maxReportAgeMilliseconds)
      return { state: 'NOT_MET', finding: say('近两天没有校验记录。', 'The log was not verified in the last two days.') }
    const count = report.findings.length
    return { state: metIf(count === 0), finding: say(`最近一次校验发现${count}处异常。`, `Findings of the last verification: ${count}.`) }
  } catch (error) {
    if (!(error instanceof WitnessError)) throw error
    return { state: 'NOT_MET', finding: say('无法读取审计见证服务。', 'The audit witness cannot be read.') }
  }
}

/** Calls the witness, so it must run outside a transaction. */
export async function checkAudit(services: Services, now: Date): Promise<SecurityControl> {
  const { state, finding } = await readWitness(services, now)
  return {
    key: 'audit',
    title: say('审计记录校验', 'Audit log verification'),
    source: citeBaseline('8.1.4.3'),
    state,
    finding,
    action: say(
      '将见证服务部署在审计方的主机上，由审计管理员定期校验。',
      'Run the witness on the auditors’ machine, and have the auditor verify the log.',
    ),
  }
}

/** Describes the process that answers. */
export async function checkAccessLog({ accessLog }: Services, isAuditFailing: boolean): Promise<SecurityControl[]> {
  const { retentionDays, isWriting, droppedLines, syslog } = await accessLog.status()
  const isFailing = isAuditFailing || syslog?.isConnected === false
  return [
    {
      key: 'accessLog',
      title: say('访问日志留存', 'Access log retention'),
      source: citeArticle(appRegulation, '20'),
      state: metIf(isWriting && droppedLines === 0 && retentionDays >= minRetentionDays),
      finding: isWriting
        ? say(
            `留存期设为${retentionDays}天，本次启动以来丢失${droppedLines}条。`,
            `Retention is set to ${retentionDays} days. Lines lost since the start: ${droppedLines}.`,
          )
        : say('访问日志未在写入。', 'The access log is not being written.'),
      action: say(
        '日志至少留存一年并备份；主机、防火墙和数据库日志须另行留存。',
        'Keep and back up a year of logs, including those of hosts, firewalls and the database.',
      ),
    },
    {
      key: 'syslog',
      title: say('日志外送', 'Log forwarding'),
      source: citeBaseline('8.1.4.3'),
      state: syslog?.protocol === 'udp' && !isFailing ? 'MANUAL' : metIf(syslog !== null && !isFailing && syslog.droppedLines === 0),
      finding:
        syslog === null
          ? say('未配置 syslog。', 'No syslog server is configured.')
          : say(
              `已配置 syslog（${syslog.protocol}），${isFailing ? '当前发送失败，正在重试，' : ''}已知丢失${syslog.droppedLines}条。`,
              `Syslog is configured (${syslog.protocol}). ${isFailing ? 'Sending fails and is being retried. ' : ''}Lines known to be lost: ${syslog.droppedLines}.`,
            ),
      action: say(
        '配置日志服务器并保持连通，在接收端核对；UDP 无法确认送达。',
        'Keep a log server connected and check what it receives; UDP cannot confirm delivery.',
      ),
    },
  ]
}
