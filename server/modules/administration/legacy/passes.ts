/** Maps the operations on passes to steps of a registration, and those on issuer keys to the trust list. */
import { randomUUID } from 'node:crypto'
import * as contract from '#contract/legacy/passes'
import type { ReturnsOf } from '#contract/operation'
import { getRegistration, takeStep } from '#contract/party-life/floating'
import { listTrustedKeys, withdrawKey } from '#contract/party-life/passes'
import { registrationGuard } from '#modules/party-life/floating'
import { type Call, DomainError, handle, handleGuarded, type RouteHandler, type Services } from '#platform'
import { dayOf } from '#rules'
import { perform } from './perform.ts'

const actions = { ACTIVE: 'RESUME', SUSPENDED: 'SUSPEND', REVOKED: 'REVOKE' } as const

const toIssuerKeys = ({ items }: ReturnsOf<typeof listTrustedKeys>): ReturnsOf<typeof contract.listIssuerKeys> => ({
  items: items.filter(({ purpose }) => purpose === 'ISSUER').map((key) => contract.IssuerKey.parse({ ...key, organisationName: key.name })),
})

export const passRoutes = (services: Services): RouteHandler[] => [
  handleGuarded(contract.issuePass, registrationGuard, async (ctx, call: Call<typeof contract.issuePass>) => {
    const { passId, ...params } = call.params
    const registration = await perform(ctx, services, getRegistration, { params })
    if (registration.entries.some(({ id, action }) => id === passId && action === 'ISSUE')) return registration
    return perform(ctx, services, takeStep, { params: { ...params, stepId: passId }, body: { action: 'ISSUE', on: call.body.issuedOn } })
  }),
  handleGuarded(contract.setPassState, registrationGuard, async (ctx, call: Call<typeof contract.setPassState>) => {
    const { passId, ...params } = call.params
    const registration = await perform(ctx, services, getRegistration, { params })
    if (registration.pass?.id !== passId) throw new DomainError('NOT_FOUND')
    if (registration.pass.state === call.body.state) return registration
    const body = { action: actions[call.body.state], on: dayOf(ctx.now), note: call.body.reason }
    return perform(ctx, services, takeStep, { params: { ...params, stepId: randomUUID() }, body })
  }),
  handle(contract.listIssuerKeys, (ctx, { params }) => perform(ctx, services, listTrustedKeys, { params }).then(toIssuerKeys)),
  handle(contract.withdrawIssuerKey, (ctx, { params, body }) => perform(ctx, services, withdrawKey, { params, body }).then(toIssuerKeys)),
]
