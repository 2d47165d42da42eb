import '../party-life/study/translations.ts'

export { ChapterPage } from '../party-life/study/ChapterPage.tsx'
export { MyStudy } from '../party-life/study/MyStudy.tsx'
export { Mistakes, Practice } from '../party-life/study/Practice.tsx'
export { Ledger } from '../party-life/study/Ledger.tsx'
export { PackPage } from '../party-life/study/PackPage.tsx'
export { Questions } from '../party-life/study/Questions.tsx'
export { Study } from '../party-life/study/Study.tsx'
