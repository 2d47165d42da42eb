/** Question bank 题库: versioned questions for practice, quizzes and exams. */
import * as contract from '#contract/party-life/questionbank'
import { questionTypes } from '#contract/party-life/quiz'
import { handle, type Module, nodeHistory } from '#platform'
import { seed } from './demo/seed.ts'
import { drawPractice, listPracticeTopics } from './practice.ts'
import { listQuestions, listVersions } from './read.ts'
import { putQuestion } from './write.ts'

export { listDemoQuestionIds } from './demo/seed.ts'
export { assertPaperPossible, drawPaper, findShortage, listLatestVersions } from './exams.ts'
export { buildFactQuestions } from './factQuestions.ts'
export { numberFacts } from './facts.ts'
export { getQuizQuestions } from './practice.ts'
export { getRevisions, type QuestionRef } from './read.ts'
export { addQuestions, findDuplicates, fingerprintOf, type NewQuestion, putQuestion, retireUnchanged } from './write.ts'

export const questionbank: Module = {
  name: 'questionbank',
  tables: [
    {
      table: 'questionbank.question',
      placement: 'local',
      open: 'no persons; read by subordinates',
      values: { usage: contract.questionUsages, type: questionTypes },
      references: { organisation_id: nodeHistory },
    },
    { table: 'questionbank.revision', placement: 'local', open: 'read to grade the attempts of subordinates' },
  ],
  handlers: () => [
    handle(contract.listBankQuestions, (ctx, { node, query }) => listQuestions(ctx, node, query)),
    handle(contract.putBankQuestion, (ctx, { node, params, body }) => putQuestion(ctx, node, params.questionId, body)),
    handle(contract.listQuestionVersions, (ctx, { node, params }) => listVersions(ctx, node, params.questionId)),
    handle(contract.listPracticeTopics, listPracticeTopics),
    handle(contract.drawPractice, (ctx, { query }) => drawPractice(ctx, query)),
  ],
  seed,
}
