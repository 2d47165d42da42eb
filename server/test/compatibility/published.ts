/** The committed OpenAPI files, and validation of responses against them. */
import { readFileSync } from 'node:fs'
import { Ajv2020, type ValidateFunction } from 'ajv/dist/2020.js'
import { type ApiDocument, operationsIn } from './breakingChanges.ts'

const read = (name: string) => JSON.parse(readFileSync(new URL(`../../../contract/${name}.json`, import.meta.url), 'utf8')) as ApiDocument

export const published = { extranet: read('openapi'), intranet: read('openapi.intranet') }

const ajv = new Ajv2020({ strict: false, validateFormats: false, validateSchema: false, inlineRefs: false, code: { optimize: false } })

/** By operation id: compiles the validator of its JSON response on first use. */
const validators = new Map<string, () => ValidateFunction | undefined>()
for (const zone of ['intranet', 'extranet'] as const) {
  const $defs: Record<string, object> = {}
  for (const { operationId, responses } of operationsIn(published[zone]).values()) {
    $defs[operationId] = responses['200']?.content?.['application/json']?.schema ?? {}
    validators.set(operationId, () => ajv.getSchema(`${zone}#/$defs/${operationId}`))
  }
  ajv.addSchema({ $defs, components: published[zone].components }, zone)
}

/** Checks a successful JSON response. Operations that a test defines for itself pass. @throws Error naming the field that differs */
export function assertPublishedResponse(operationId: string, body: unknown): void {
  const validate = validators.get(operationId)?.()
  if (validate?.(body) === false)
    throw new Error(`${operationId} differs from the OpenAPI file (npm run openapi): ${ajv.errorsText(validate.errors)}`)
}
