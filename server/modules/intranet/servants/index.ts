/**
 * Civil servants (公务员): grades, assessments, training and statistics. Has no tables; its data are facts in the files of `cadres`.
 * Intranet only.
 */
import { caseStepsHook, choicesHook } from '#modules/core/cases'
import * as contract from '#contract/intranet/servants'
import { handlePaper } from '#modules/portal/papers'
import { lazySeed, done, handle, type Module } from '#platform'
import { hooksForEvaluator } from './decide.ts'
import { ineligibleServantTasks } from './eligibility.ts'
import { exportStatistics, calculateStatistics } from './statistics.ts'
import { personChoices, unitChoices, listOfficeServants, tasks } from './list.ts'
import { exportRegistrationForm } from './documents.ts'
import { exportServants } from './listExport.ts'
import { forPerson } from './evaluatePerson.ts'
import { personEvaluators } from './personEvaluators.ts'
import { evaluateQuarter, getQuarterSheet } from './quarterly.ts'
import { listTrainings, recordTraining } from './training.ts'
import { getSheet, evaluateSheet } from './yearly.ts'

export const servants: Module = {
  name: 'servants',
  tables: [],
  handlers: (services) => [
    handle(contract.listServants, (ctx, { node, query }) => listOfficeServants(ctx, node, query)),
    handlePaper(contract.getRegistrationPaper, (ctx, { node, params, query }) =>
      exportRegistrationForm(ctx, services, node, params.cadreId, query.on),
    ),
    handle(contract.getYearlySheet, (ctx, { node, params }) => getSheet(ctx, node, params.unitId, params.year)),
    handle(contract.getQuarterlySheet, (ctx, { node, params }) => getQuarterSheet(ctx, node, params.unitId, params.year, params.quarter)),
    handlePaper(contract.getServantsBook, (ctx, { node, query }) => exportServants(ctx, node, query)),
    handle(contract.recordTraining, (ctx, call) => done(recordTraining(ctx, call))),
    handle(contract.listTrainings, (ctx, { node, query }) => listTrainings(ctx, node, query.year)),
    handle(contract.getServantFigures, (ctx, { node, query }) => calculateStatistics(ctx, node, query.on)),
    handlePaper(contract.getServantFiguresBook, (ctx, { node, query }) => exportStatistics(ctx, node, query.on)),
  ],
  tasks: async (ctx, keys) => [...(await tasks(ctx, keys)), ...(await ineligibleServantTasks(ctx, keys))],
  hooks: [
    choicesHook.implement('servants.people', personChoices),
    choicesHook.implement('servants.units', unitChoices),
    ...Object.entries(personEvaluators).map(([code, judge]) => caseStepsHook.implement(code, hooksForEvaluator(forPerson(judge)))),
    // Not offered in the generic form, because only the assessment page can fill in the sheet.
    caseStepsHook.implement('yearly-assessment', { ...hooksForEvaluator(evaluateSheet), isOffered: () => Promise.resolve(false) }),
    caseStepsHook.implement('quarterly-assessment', { ...hooksForEvaluator(evaluateQuarter), isOffered: () => Promise.resolve(false) }),
  ],
  seed: lazySeed(async () => (await import('./demo/seed.ts')).seed),
}
