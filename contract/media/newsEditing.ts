/**
 * Editing and publishing the news (资讯): drafts, revisions, channels, featured articles and submissions to superiors.
 *
 * An article has one id: that of its draft is also that of its `article` case, in which the three reviews take place (`cases.takeStep`).
 * Pictures and attachments are uploaded with `files.putFile` first.
 */
import { z } from 'zod'
import { editing, handling } from '../core/cases.ts'
import { listOperation } from '../listOperation.ts'
import { operation } from '../operation.ts'
import { Day, Done, Id, idParams, line, Moment, optionalVersion, page, PageQuery, Sentence, text, Version } from '../schemas.ts'
import { vocabulary } from '../vocabulary.ts'
import { RichDocument } from './document.ts'
import { Channel, ChannelId, FileQuery, NewsItem } from './news.ts'

export const audiences = vocabulary({
  PUBLIC: { zh: '所有人', en: 'Everyone' },
  MEMBERS: { zh: '本级及下级党组织党员', en: 'Members at this level and below' },
  SUBTREE: { zh: '指定党组织及其下级的党员', en: 'Members of one organisation and those below it' },
})

export const articleStatuses = vocabulary({
  DRAFT: { zh: '草稿', en: 'Draft' },
  IN_REVIEW: { zh: '审核中', en: 'In review' },
  RETURNED: { zh: '待修改', en: 'Awaiting revision' },
  SCHEDULED: { zh: '待定时发布', en: 'Scheduled' },
  PUBLISHED: { zh: '已发布', en: 'Published' },
  CLOSED: { zh: '已下线', en: 'Closed' },
})

export const submissionStates = vocabulary({
  PENDING: { zh: '待处理', en: 'Pending' },
  ACCEPTED: { zh: '已采用', en: 'Accepted' },
  DECLINED: { zh: '不予采用', en: 'Declined' },
})

/** What an editor writes. A draft may be incomplete: the title, text, consent and dates are checked when it is submitted. */
export const ArticleContent = z.strictObject({
  title: text(120),
  /** Shown in lists, feeds and shared links. If empty, the start of the text is used. */
  summary: text(200),
  document: RichDocument,
  coverFileId: Id.nullable(),
  /** The origin of a reprint. */
  source: text(200),
  channelId: ChannelId,
  /** The person has agreed to the publication. Required in the channel `PEOPLE`. */
  hasConsent: z.boolean(),
  audience: z.enum(audiences),
  /** For `SUBTREE`: an organisation below the publisher. */
  audienceId: Id.nullable(),
  /** Null, or a time that has passed by then, publishes at the final review. */
  publishAt: Moment.nullable(),
  /** The last day of publication. An article ends after twelve months at the latest. */
  expiresOn: Day.nullable(),
  /** Tells readers what was corrected. */
  correctionNote: text(500),
})

/** An article from the plain form may have longer texts than a draft accepts. */
const StoredContent = z.object({
  ...ArticleContent.shape,
  title: z.string(),
  source: z.string(),
  correctionNote: z.string(),
  channelId: z.string(),
})

export const DraftRow = z.object({
  id: Id,
  organisationId: Id,
  title: z.string(),
  channel: Channel,
  audience: z.enum(audiences),
  coverFileId: Id.nullable(),
  publishAt: Moment.nullable(),
  status: z.enum(articleStatuses),
  /** The exact state, such as 待复审 or 已撤下. */
  state: Sentence,
  /** The number of the latest revision; 0 until the first submission, when there is no case yet. */
  revision: z.int(),
  /** The person who saved it last. */
  editorName: z.string(),
  updatedAt: Moment,
})

export const Draft = DraftRow.extend({
  version: Version,
  content: StoredContent,
  audienceName: z.string().nullable(),
  /** While `RETURNED`: the changes that a reviewer asked for, or the reason for the recall. */
  returnReason: z.string().nullable(),
  /** Names the missing posts while a review has no person to take it. */
  notice: Sentence.optional(),
})

const RevisionRow = z.object({ number: z.int(), title: z.string(), authorName: z.string(), submittedAt: Moment })

/** An item in an organisation's channels: its own article, or one that it accepted from a subordinate. */
export const Placement = NewsItem.omit({ feature: true }).extend({ isOwn: z.boolean(), isPinned: z.boolean(), isLead: z.boolean() })

export const Submission = z.object({
  id: Id,
  articleId: Id,
  title: z.string(),
  fromName: z.string(),
  toName: z.string(),
  channel: Channel,
  state: z.enum(submissionStates),
  /** Why it was declined. */
  reason: z.string(),
  submittedAt: Moment,
})

const newsPath = '/organisations/:organisationId/news'
const draftPath = `${newsPath}/drafts/:articleId`
const organisationParams = idParams('organisationId')
const draftParams = idParams('organisationId', 'articleId')

export const listDrafts = listOperation({
  id: 'news.listDrafts',
  method: 'GET',
  path: `${newsPath}/drafts`,
  summary: { zh: '查询本级稿件', en: 'List the articles of an organisation in any state, last changed first' },
  access: handling,
  params: organisationParams,
  /** `q` searches the titles. */
  query: PageQuery.extend({ q: line(60).optional(), status: z.enum(articleStatuses).optional(), channelId: ChannelId.optional() }),
  sorts: ['title', 'editorName', 'updatedAt'],
  returns: page(DraftRow),
})

/** Also finds the articles of subordinates, for reviewers, and articles that were written in the plain form. */
export const getDraft = operation({
  id: 'news.getDraft',
  method: 'GET',
  path: draftPath,
  summary: { zh: '查询稿件', en: 'Get the draft of an article' },
  access: handling,
  params: draftParams,
  returns: Draft,
  fails: ['NOT_FOUND'],
})

/** Possible while the status is `DRAFT` or `RETURNED`. A person who saves a change becomes an author, and cannot review the article. */
export const putDraft = operation({
  id: 'news.putDraft',
  method: 'PUT',
  path: draftPath,
  summary: { zh: '保存稿件', en: 'Save a draft' },
  access: editing,
  params: draftParams,
  /** `version` is 0 for a new draft. */
  body: z.strictObject({ version: Version, content: ArticleContent }),
  returns: Draft,
  fails: ['NOT_FOUND', 'ID_TAKEN', 'STALE_VERSION', 'WRONG_STATE'],
})

export const deleteDraft = operation({
  id: 'news.deleteDraft',
  method: 'DELETE',
  path: draftPath,
  summary: { zh: '删除未送审的草稿', en: 'Delete a draft that was never submitted' },
  access: editing,
  params: draftParams,
  returns: Done,
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

/** Freezes the saved draft as the next revision and starts the three reviews. Errors name a field such as `body.content.title`. */
export const submitDraft = operation({
  id: 'news.submitDraft',
  method: 'POST',
  path: `${draftPath}/submit`,
  summary: { zh: '提交审核', en: 'Submit a draft for review' },
  access: editing,
  params: draftParams,
  body: z.strictObject({ version: Version }),
  returns: Draft,
  fails: ['NOT_FOUND', 'ID_TAKEN', 'STALE_VERSION', 'WRONG_STATE'],
})

/**
 * Takes a published or scheduled article down. With `again` it becomes `RETURNED`, to be corrected and reviewed again. Without `again` it
 * is closed, which is also possible during the review.
 */
export const recallArticle = operation({
  id: 'news.recallArticle',
  method: 'POST',
  path: `${draftPath}/recall`,
  summary: { zh: '撤下或更正稿件', en: 'Recall an article, for good or for a correction' },
  access: editing,
  params: draftParams,
  body: z.strictObject({ reason: line(500), again: z.boolean() }),
  returns: Draft,
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

export const getDraftFile = operation({
  id: 'news.getDraftFile',
  method: 'GET',
  path: `${draftPath}/files/:fileId`,
  summary: { zh: '下载稿件的图片或附件', en: 'Download a picture or attachment of a draft or revision' },
  access: handling,
  params: idParams('organisationId', 'articleId', 'fileId'),
  query: FileQuery,
  returns: z.unknown(),
  fails: ['NOT_FOUND'],
})

export const maxConvertedMegabytes = 20

/** Needs LibreOffice on the server. Nothing is stored. */
export const convertWordFile = operation({
  id: 'news.convertWordFile',
  method: 'POST',
  path: `${newsPath}/word-conversions`,
  slow: true,
  summary: { zh: '将 .doc 或 .wps 文件转换为 .docx', en: 'Convert a .doc or .wps file to .docx' },
  access: editing,
  params: idParams('organisationId'),
  bodyType: 'bytes',
  bodyLimit: maxConvertedMegabytes * 1024 * 1024,
  returns: z.unknown(),
  fails: ['FILE_NOT_READABLE', 'FILE_TYPE_REFUSED', 'TOO_LARGE'],
})

/** The first revision in the list is the one under review or published. */
export const listRevisions = operation({
  id: 'news.listRevisions',
  method: 'GET',
  path: `${draftPath}/revisions`,
  summary: { zh: '查询稿件的送审版本', en: 'List the submitted revisions of an article, newest first' },
  access: handling,
  params: draftParams,
  returns: z.object({ items: z.array(RevisionRow) }),
  fails: ['NOT_FOUND'],
})

export const getRevision = operation({
  id: 'news.getRevision',
  method: 'GET',
  path: `${draftPath}/revisions/:number`,
  summary: { zh: '查询一个送审版本', en: 'Get a revision' },
  access: handling,
  params: draftParams.extend({ number: z.coerce.number().int().min(1).max(1000) }),
  returns: RevisionRow.extend({ content: StoredContent }),
  fails: ['NOT_FOUND'],
})

const OwnChannels = z.object({
  /** The built-in channels, then the organisation's own in their order. A hidden channel takes no new articles and has no tab. */
  items: z.array(Channel.extend({ isBuiltIn: z.boolean(), isHidden: z.boolean() })),
  /** The organisations that accept submissions from this one, nearest first, with their visible channels. */
  superiors: z.array(z.object({ id: Id, name: z.string(), channels: z.array(Channel) })),
  /** Covers the organisation's own channels. */
  version: Version,
})

export const listOwnChannels = operation({
  id: 'news.listOwnChannels',
  method: 'GET',
  path: `${newsPath}/channels`,
  summary: { zh: '查询本级和上级的栏目', en: 'List the channels of an organisation and of its superiors' },
  access: handling,
  params: organisationParams,
  returns: OwnChannels,
})

/** Adds, renames, orders and hides the organisation's own channels. A channel that is left out is deleted, unless an article uses it. */
export const putOwnChannels = operation({
  id: 'news.putOwnChannels',
  method: 'PUT',
  path: `${newsPath}/channels`,
  summary: { zh: '设置本级栏目', en: 'Set the own channels of an organisation' },
  access: editing,
  params: organisationParams,
  body: z.strictObject({
    channels: z
      .array(z.strictObject({ id: Id, name: line(12), isHidden: z.boolean() }))
      .max(20, '最多设置 20 个栏目 / at most 20 channels'),
    ...optionalVersion,
  }),
  returns: OwnChannels,
  fails: ['ID_TAKEN', 'STALE_VERSION'],
})

export const listPlacements = operation({
  id: 'news.listPlacements',
  method: 'GET',
  path: `${newsPath}/placements`,
  summary: { zh: '查询本级栏目中已发布的资讯', en: 'List the published articles in the channels of an organisation' },
  access: editing,
  params: organisationParams,
  query: PageQuery.extend({ q: line(60).optional(), channelId: ChannelId.optional() }),
  /** The first page starts with the lead and the pinned articles. */
  returns: page(Placement),
})

/** An organisation has one lead, which a new one replaces, and at most three pinned articles. A recall ends both. */
export const putPlacement = operation({
  id: 'news.putPlacement',
  method: 'PUT',
  path: `${newsPath}/placements/:articleId`,
  summary: { zh: '设置头条或置顶', en: 'Make an article the lead, or pin it' },
  access: editing,
  params: draftParams,
  /** An omitted flag stays as it is. */
  body: z.strictObject({ isPinned: z.boolean(), isLead: z.boolean() }).partial(),
  returns: Done,
  fails: ['NOT_FOUND'],
})

export const deletePlacement = operation({
  id: 'news.deletePlacement',
  method: 'DELETE',
  path: `${newsPath}/placements/:articleId`,
  summary: { zh: '从本级栏目移除下级报送的资讯', en: 'Remove a subordinate’s article from the channels of an organisation' },
  access: editing,
  params: draftParams,
  returns: Done,
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

export const listSubmissions = listOperation({
  id: 'news.listSubmissions',
  method: 'GET',
  path: `${newsPath}/submissions`,
  summary: { zh: '查询收到或发出的报送', en: 'List received or sent submissions, newest first' },
  access: editing,
  params: organisationParams,
  query: PageQuery.extend({
    direction: z.enum(['received', 'sent']).default('received'),
    state: z.enum(submissionStates).optional(),
    q: line(60).optional(),
  }),
  sorts: ['title', 'submittedAt'],
  returns: page(Submission),
})

/** Offers a published, public article to a superior, who reads it with `getArticle`. A recall cancels its submissions. */
export const putSubmission = operation({
  id: 'news.putSubmission',
  method: 'PUT',
  path: `${newsPath}/submissions/:submissionId`,
  summary: { zh: '向上级栏目报送资讯', en: 'Submit an article to a superior’s channel' },
  access: editing,
  params: idParams('organisationId', 'submissionId'),
  body: z.strictObject({ articleId: Id, superiorId: Id, channelId: ChannelId }),
  returns: Submission,
  fails: ['ID_TAKEN'],
})

export const decideSubmission = operation({
  id: 'news.decideSubmission',
  method: 'PUT',
  path: `${newsPath}/submissions/:submissionId/decision`,
  summary: { zh: '采用或不采用下级报送的资讯', en: 'Accept or decline a submission' },
  access: editing,
  params: idParams('organisationId', 'submissionId'),
  body: z.discriminatedUnion('state', [
    /** `channelId` replaces the channel that the sender proposed. */
    z.strictObject({ state: z.literal('ACCEPTED'), channelId: ChannelId.optional() }),
    z.strictObject({ state: z.literal('DECLINED'), reason: line(200) }),
  ]),
  returns: Submission,
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

export const auditNames = {
  'news.draft.created': { zh: '新建稿件', en: 'Create a draft' },
  'news.draft.deleted': { zh: '删除草稿', en: 'Delete a draft' },
  'news.draft.submitted': { zh: '稿件提交审核', en: 'Submit a draft for review' },
  'news.channels.changed': { zh: '设置资讯栏目', en: 'Set the news channels' },
  'news.placement.changed': { zh: '调整头条、置顶或移除资讯', en: 'Feature or remove an article' },
  'news.submission.sent': { zh: '向上级报送资讯', en: 'Submit an article to a superior' },
  'news.submission.decided': { zh: '处理下级报送的资讯', en: 'Decide on a submitted article' },
}
