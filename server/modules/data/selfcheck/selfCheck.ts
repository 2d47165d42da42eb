/** Reads every control of this zone. Nothing is stored. */
import { controlStates, type getSelfCheck } from '#contract/data/selfcheck'
import type { ReturnsOf } from '#contract/operation'
import { assertTopOrganisation } from '#modules/directory/organisations'
import { isAuditForwardingFailing, type Node, type RunInTransaction, type Services } from '#platform'
import { checkAdministrators, checkSignInPolicy } from './controls/access.ts'
import { checkBackup, checkDatabaseBuild, checkDeployment, checkFiles } from './controls/data.ts'
import { checkKeyFile } from './controls/keyFile.ts'
import { checkAccessLog, checkAudit } from './controls/logs.ts'
import { checkPublicSite } from './controls/publicSite.ts'
import { unmeasuredControls } from './controls/unmeasured.ts'

export type SelfCheck = ReturnsOf<typeof getSelfCheck>

const disclaimer = {
  zh: '本自查不是等保测评、密评或任何认证，也未涵盖全部条款。“已启用”仅表示平台读取到所述情况。条款编号请对照正式文本；集群部署的，须逐台核查。',
  en: 'This self-check is not an assessment or a certification, and does not cover every clause. “In place” means only that the platform read the stated finding. Compare citations with the official texts. In a cluster, check each server.',
}

/**
 * Lists the controls, with those that need action first.
 * @throws DomainError KIND_NOT_APPLICABLE below the top organisation
 */
export async function runSelfCheck(within: RunInTransaction, services: Services, top: Node): Promise<SelfCheck> {
  assertTopOrganisation(top)
  const { now, isAuditFailing, fromDatabase } = await within(async (ctx) => ({
    now: ctx.now,
    isAuditFailing: await isAuditForwardingFailing(ctx),
    fromDatabase: [
      ...(await checkSignInPolicy(ctx)),
      await checkAdministrators(ctx, top),
      await checkFiles(ctx, services),
      await checkBackup(ctx, services),
      ...(services.zone === 'extranet' ? await checkPublicSite(ctx) : []),
    ],
  }))
  const fromProcess = await Promise.all([
    checkAudit(services, now),
    checkAccessLog(services, isAuditFailing),
    checkDeployment(services),
    checkDatabaseBuild(services),
    checkKeyFile(services),
  ])
  const all = [...fromDatabase, ...fromProcess.flat(), ...unmeasuredControls]
  return {
    checkedAt: now.toISOString(),
    disclaimer,
    controls: controlStates.flatMap((state) => all.filter((control) => control.state === state)),
  }
}
