/** The law on cadres and civil servants. It joins the catalogue when one of the intranet's doors is entered, and nothing of the extranet does so. */
import law from './intranet.json' with { type: 'json' }
import { addRules } from './rule.ts'

addRules(law.rules)
