/** Partner provinces. Their passes are valid here, and their participation files can be imported. */
import * as contract from '#contract/party-life/passes'
import type { BodyOf } from '#contract/operation'
import { calculateJwkThumbprint } from 'jose'
import {
  domainError,
  type Context,
  requireApproval,
  type Node,
  type Services,
  sql,
  queryTrustedKeys,
  trustKey,
  validationError,
  assertUnchanged,
} from '#platform'
import { keyPurposes, invalidateTrustBundle } from './trust.ts'

/**
 * Registers a partner province by its root key. A new key needs a second person's approval.
 * @throws DomainError KIND_NOT_APPLICABLE below the top organisation, KEY_MALFORMED, INVALID for our own province, AGREEMENT_NEEDED, STALE_VERSION
 */
export async function putPartner(
  ctx: Context,
  services: Services,
  node: Node,
  kid: string,
  body: BodyOf<typeof contract.putPartner>,
): Promise<void> {
  const { name, areaCode, key, since, version } = body
  if (node.parentId !== null) {
    throw domainError('KIND_NOT_APPLICABLE', '互认省份须由本平台最上级党组织登记。', 'Partners are registered by the top organisation.')
  }
  if ((await calculateJwkThumbprint(key)) !== kid) {
    throw validationError(
      'KEY_MALFORMED',
      'path.kid',
      '编号与公钥不匹配（应为 RFC 7638 校验码）。',
      'The id is not the thumbprint of the key (RFC 7638).',
    )
  }
  if (node.county.startsWith(areaCode)) {
    throw validationError('INVALID', 'body.areaCode', '不能将本省登记为互认省份。', 'Your own province cannot be registered as a partner.')
  }
  // The name is all that a second call replaces.
  const findName = async () => (await queryTrustedKeys(ctx, keyPurposes.PARTNER, sql`k.kid = ${kid}`))[0]?.name
  await assertUnchanged(ctx, { key: `floating partner ${kid}`, version, read: findName, next: name })
  if ((await findName()) === undefined) {
    await requireApproval(ctx, services, {
      operation: contract.putPartner,
      needs: 'agree:change',
      node,
      about: {
        zh: `信任${name}（${areaCode}）的根密钥，其签发的活动证在本平台有效。校验码 ${kid}。`,
        en: `Trust the root key of ${name} (${areaCode}) and accept its passes. Thumbprint ${kid}.`,
      },
      asked: { params: { organisationId: node.id, kid }, body },
    })
  }
  const from = `${since}T00:00:00+08:00`
  await trustKey(ctx, { purpose: keyPurposes.PARTNER, kid, holderId: null, name, area: areaCode, key, from, until: null })
  ctx.happened('floating.trustedKey.partner', node, node.id, { person: null, data: { kid } })
  ctx.after(invalidateTrustBundle)
}
