/** Adds the rules on cadres and civil servants to the catalogue on import. Only intranet entry points import this file. */
import law from './intranet.json' with { type: 'json' }
import { addRules } from './rule.ts'

addRules(law.rules)
