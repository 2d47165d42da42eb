/** `npm run openapi`: writes the OpenAPI files of both zones. */
import { writeFileSync } from 'node:fs'
import { innerContracts, intranetOperations } from '#contract/intranet'
import { openapiText } from '#contract/openapi'

writeFileSync(new URL('../../contract/openapi.json', import.meta.url), openapiText())
writeFileSync(new URL('../../contract/openapi.intranet.json', import.meta.url), openapiText(intranetOperations, innerContracts))
