import * as contract from '#contract/administration/announcements'
import { done, handle, type RouteHandler, type Services } from '#platform'
import { getAttachment } from './attachments.ts'
import { countAudience } from './audience.ts'
import {
  correctAnnouncement,
  forwardAnnouncement,
  putAnnouncement,
  remindRecipients,
  removeAnnouncement,
  withdrawAnnouncement,
} from './changes.ts'
import { listReceipts } from './receipts.ts'
import { getReceived, listReceived, postsAt, signAnnouncement } from './received.ts'
import { getSent, listSent } from './sent.ts'

export const routes = ({ files, outgoing }: Services): RouteHandler[] => [
  handle(contract.countAnnouncementAudience, async (ctx, { body }) => countAudience(ctx, body.audience, await outgoing.canSend(ctx))),
  handle(contract.listSentAnnouncements, async (ctx, { query }) => listSent(ctx, query, await outgoing.canSend(ctx))),
  handle(contract.getSentAnnouncement, async (ctx, { params }) => getSent(ctx, params.announcementId, await outgoing.canSend(ctx))),
  handle(contract.putAnnouncement, async (ctx, { params, body }) => {
    await putAnnouncement(ctx, params.announcementId, body)
    return getSent(ctx, params.announcementId, await outgoing.canSend(ctx))
  }),
  handle(contract.removeAnnouncement, (ctx, { params }) => done(removeAnnouncement(ctx, params.announcementId))),
  handle(contract.correctAnnouncement, async (ctx, { params, body }) => {
    await correctAnnouncement(ctx, params.announcementId, body)
    return getSent(ctx, params.announcementId, await outgoing.canSend(ctx))
  }),
  handle(contract.withdrawAnnouncement, (ctx, { params, body }) => done(withdrawAnnouncement(ctx, params.announcementId, body.reason))),
  handle(contract.forwardAnnouncement, async (ctx, { params, body }) => {
    await forwardAnnouncement(ctx, params.announcementId, params.forwardId, body)
    return getSent(ctx, params.forwardId, await outgoing.canSend(ctx))
  }),
  handle(contract.listAnnouncementReceipts, async (ctx, { params, query }) =>
    listReceipts(ctx, params.announcementId, query, await outgoing.canSend(ctx)),
  ),
  handle(contract.remindAnnouncementRecipients, (ctx, { params }) => remindRecipients(ctx, params.announcementId)),
  handle(contract.listReceivedAnnouncements, (ctx, { query }) => listReceived(ctx, query)),
  handle(contract.getReceivedAnnouncement, (ctx, { params }) => getReceived(ctx, params.announcementId, params.organisationId)),
  handle(contract.signAnnouncement, (ctx, { params }) =>
    done(signAnnouncement(ctx, params.announcementId, postsAt(ctx, params.organisationId))),
  ),
  handle(contract.getAnnouncementFile, async (ctx, { params, answer }) => {
    const { fileId, name } = await getAttachment(ctx, params.announcementId, params.fileId)
    answer.kept(await files.openHeld(ctx, fileId), name)
    return undefined
  }),
]
