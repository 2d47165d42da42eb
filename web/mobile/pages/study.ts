import '../party-life/study/translations.ts'

export { Ledger } from '../party-life/study/Ledger.tsx'
export { PackPage } from '../party-life/study/PackPage.tsx'
export { Questions } from '../party-life/study/Questions.tsx'
export { Study } from '../party-life/study/Study.tsx'
