import * as courses from '#contract/party-life/courses'
import * as contract from '#contract/party-life/study'
import { handle, handleInSteps, type RouteHandler, type Services } from '#platform'
import { getStudyPlan, setStudyPlan } from './collective.ts'
import { listBranchLedgers, myLedger, yearOf } from './ledger.ts'
import { fileOfPart, getPack, listOffered, listPublished, submitPack, withdrawPack } from './packs.ts'
import { answerQuestion, createQuestion, listBranchQuestions, listOwnQuestions } from './questions.ts'
import { listAssignableCourses, listAssignments, listCompletions, putAssignment } from './assignments.ts'
import { putDocument } from './documents/upload.ts'
import { finishChapter, getMyStudy } from './progress.ts'
import { countAudience } from './audience.ts'

export function routes(services: Services): RouteHandler[] {
  return [
    handle(contract.listPacks, (ctx, { query }) => listOffered(ctx, query)),
    handle(contract.getPack, (ctx, { params }) => getPack(ctx, params.packId)),
    handle(contract.getPartFile, async (ctx, { params, answer: reply }) => {
      reply.kept(await services.files.openHeld(ctx, await fileOfPart(ctx, params.packId, params.partId)))
      return undefined
    }),
    handle(contract.listPublished, async (ctx, { node, query }) => ({
      ...(await listPublished(ctx, node, query)),
      reach: await countAudience(ctx, node),
    })),
    handle(contract.putPack, (ctx, { node, params, body }) => submitPack(ctx, services, node, params.packId, body)),
    handle(contract.withdrawPack, (ctx, { node, params, body }) => withdrawPack(ctx, services, node, params.packId, body.reason)),
    handle(contract.getStudyPlan, (ctx, { node, params }) => getStudyPlan(ctx, node, params.gatheringId)),
    handle(contract.putStudyPlan, (ctx, { node, params, body }) => setStudyPlan(ctx, node, params.gatheringId, body)),
    handle(contract.getMyLedger, (ctx, { query }) => myLedger(ctx, services, yearOf(ctx, query.year))),
    handle(contract.listLedgers, (ctx, { node, query }) => listBranchLedgers(ctx, services, node, yearOf(ctx, query.year))),
    handle(contract.askQuestion, (ctx, { node, params, body }) => createQuestion(ctx, node, params.questionId, body)),
    handle(contract.listQuestions, (ctx, { node, query }) => listBranchQuestions(ctx, node, query)),
    handle(contract.answerQuestion, (ctx, { node, params, body }) => answerQuestion(ctx, node, params.questionId, body.text, body.version)),
    handle(contract.listMyQuestions, (ctx) => listOwnQuestions(ctx)),
    handle(courses.getMyStudy, getMyStudy),
    handle(courses.finishChapter, (ctx, { params, body }) => finishChapter(ctx, params, body)),
    handle(courses.listAssignments, (ctx, { node, query }) => listAssignments(ctx, node, query)),
    handle(courses.listAssignableCourses, (ctx, { node }) => listAssignableCourses(ctx, node)),
    handle(courses.putAssignment, (ctx, { node, params, body }) => putAssignment(ctx, node, params.assignmentId, body)),
    handle(courses.listCompletions, (ctx, { node, params, query }) => listCompletions(ctx, node, params.assignmentId, query), {
      atOnce: 3,
      mostWaiting: 60,
    }),
    handleInSteps(
      courses.putCourseDocument,
      ({ params, query, body }, within) => putDocument(within, services, { ...params, ...query }, body),
      { atOnce: 1, mostWaiting: 4 },
    ),
  ]
}
