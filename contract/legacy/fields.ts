/** Deprecated inputs and response fields of current operations. They are added here so that the pages' types do not offer them. */
import { z } from 'zod'
import { floatActions, floatStates } from '#rules'
import { Organisation } from '../directory/organisations.ts'
import type { Operation } from '../operation.ts'
import { MyLife } from '../party-life/anniversaries.ts'
import { listToRing } from '../party-life/duties.ts'
import { listFloating, StepInput, takeMyStep, takeStep } from '../party-life/floating.ts'
import { segmentKinds } from '../party-life/meetingLabels.ts'
import { Gathering } from '../party-life/meetings.ts'
import { putPartner, rotateIssuerKey, TrustedKey } from '../party-life/passes.ts'
import { AuditEntry, listWhoLooked, setPassword } from '../portal/identity.ts'
import { Measures, Overview, OverviewChild } from '../portal/overview.ts'
import { getLetter } from '../portal/papers.ts'
import { Conflict, listConflicts } from '../portal/sync.ts'
import { Day, Id } from '../schemas.ts'
import { PublicPromise } from './promises.ts'
import { Rectification } from './rectifications.ts'

const listOf = (item: z.ZodType) => z.object({ items: z.array(item) })
const extend = (base: z.ZodObject | undefined, shape: z.ZodRawShape) => (base ?? z.strictObject({})).extend(shape)

/** The extended schemas by their originals. Each takes its original's name in the OpenAPI file. */
export const extendedSchemas = new Map<unknown, z.ZodType>()

function extendNamed(base: z.ZodObject, shape: z.ZodRawShape): z.ZodType {
  const extended = base.extend(shape)
  extendedSchemas.set(base, extended)
  return extended
}

extendNamed(Gathering, { mayConfirm: z.boolean(), maySign: z.boolean() })
extendNamed(Organisation, { contactName: z.string(), contactPhone: z.string() })
extendNamed(MyLife, { promises: z.array(PublicPromise), rectifications: z.array(Rectification) })
const measures = extendNamed(Measures, { gatheringsByKind: z.record(z.enum(segmentKinds), z.int()) })
extendNamed(Overview, {
  measures,
  children: z.array(extendNamed(OverviewChild, { measures })),
  today: z.object({ gatherings: z.int(), signIns: z.int() }),
})

const keys = listOf(TrustedKey.extend({ since: Day, organisationName: z.string() }))
const action = z.enum([...floatActions, 'TRANSFER'])
const state = z.enum([...floatStates, 'TRANSFERRED'])
const errorsOf = ({ fails = [] }: { fails?: readonly string[] }, ...more: string[]) => [...fails, ...more]

export const extendedOperations: Operation[] = [
  { ...listToRing, returns: listOf(listToRing.returns.shape.items.element.extend({ gatheringId: Id })) },
  { ...listWhoLooked, returns: listOf(extendNamed(AuditEntry, { rows: z.int() })) },
  { ...listConflicts, returns: listOf(extendNamed(Conflict, { gatheringId: Id, gatheringTitle: z.string() })) },
  { ...putPartner, returns: keys },
  { ...rotateIssuerKey, returns: keys },
  { ...listFloating, query: extend(listFloating.query, { state: state.optional() }) },
  { ...takeStep, body: extendNamed(StepInput, { action }), fails: errorsOf(takeStep, 'REPLACED') },
  { ...takeMyStep, body: extend(takeMyStep.body, { action }), fails: errorsOf(takeMyStep, 'REPLACED') },
  { ...getLetter, query: z.strictObject({ kind: z.enum(['CERTIFICATE', 'TRANSFER']).optional() }), fails: errorsOf(getLetter, 'REPLACED') },
  {
    ...setPassword,
    body: extend(setPassword.body, { current: z.string().max(200).optional() }),
    fails: errorsOf(setPassword, 'SIGN_IN_REFUSED', 'TOO_MANY_ATTEMPTS'),
  },
]
