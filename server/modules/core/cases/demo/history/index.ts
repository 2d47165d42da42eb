/** What other modules use to write their own demo history. */
export { type CaseScript, cycle, demoPerson, parseTable, placeChoice, type ScriptStep, toWeekday } from './script.ts'
export { type DemoVillage, listDemoVillages, spreadOverYear } from './spread.ts'
export { writeClosedScripts, writeScripts } from './write.ts'
