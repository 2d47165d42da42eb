/** Lists open and decided cases about civil servants, one procedure at a time. */
import { Work } from '../../console/core/cases/Work.tsx'

const kinds = ['grade-promotion', 'servant-registration', 'servant-probation', 'servant-change', 'servant-resignation', 'yearly-assessment']

export const DecisionsPage = () => <Work only={kinds} />
