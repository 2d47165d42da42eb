import '../education/training/translations.ts'

export { ClassPage } from '../education/training/ClassPage.tsx'
export { ExamPage } from '../education/training/ExamPage.tsx'
export { MyClasses } from '../education/training/MyClasses.tsx'
export { RollCall } from '../education/training/RollCall.tsx'
