/**
 * 微心愿: a resident's small need. The community reviews it, a unit claims it from the public board, and the community checks the result.
 * Only the fields in `tells` are public.
 */
import { type Field, type Form, procedure, say } from '../engine/procedure.ts'
import { coBuildingGroup, communityField, helpCategories } from './community.ts'
import { deathOfApplicant } from '../engine/departure.ts'
import { remedies } from '../remedies.ts'

const shown = 'everybody'
const communityLabel = say('所在村（社区）', 'Village or community')
const why = say('不公开，供社区和认领单位联系您。', 'Not published. The community and the claiming unit use it to contact you.')
const what = { words: say('心愿内容', 'Wish'), type: 'text', listed: true } as const satisfies Field
const reason = { words: say('原因', 'Reason'), type: 'text' } as const satisfies Field
const unit = { words: say('认领单位', 'Claimed by'), type: 'entry', brought: true } as const satisfies Field
const resultForm = {
  result: { words: say('办理结果', 'Result'), type: 'text' },
  photos: { words: say('现场照片', 'Photos'), type: 'files', optional: true },
} as const satisfies Form
const consent = {
  words: say('公开结果和照片（须经本人同意，不含个人信息）', 'Publish the result and photos (with consent and without personal details)'),
  short: say('公开结果和照片', 'Result and photos published'),
  type: 'yes/no',
} as const satisfies Field
const fulfilled = [{ when: 'answers.consent', to: 'FULFILLED' }, { to: 'OVER' }] as const

export const wish = procedure({
  code: 'wish',
  version: 1,
  ...coBuildingGroup,
  words: say('微心愿', 'Small wish'),
  about: say(
    '居民提交心愿，经社区审核后匿名发布，由单位认领办理。',
    'Residents post a wish. The community reviews it and publishes it anonymously for a unit to claim.',
  ),
  basis: 'WISH-TIMES',
  local: true,
  agencies: true,
  sides: {
    resident: 'applicant',
    community: { may: 'take:case', whose: 'community' },
    unit: { may: 'take:case', whose: 'unit' },
    machine: 'machine',
  },
  forms: {
    wish: {
      community: {
        ...communityField,
        words: communityLabel,
        short: communityLabel,
        why: say('心愿由所在村（社区）审核。', 'Your village or community reviews the wish.'),
      },
      what: {
        ...what,
        why: say('审核后公开，请勿填写姓名、电话和住址。', 'Published after review. Leave out names, phones and addresses.'),
      },
      contact: { words: say('联系人', 'Contact'), type: 'text', why },
      phone: { words: say('联系电话', 'Phone'), type: 'text', telephone: true, why },
      address: { words: say('住址', 'Address'), type: 'text', optional: true, why },
    },
    review: {
      what: { ...what, words: say('公开内容（不含姓名、电话和住址）', 'Public text (no name, phone or address)'), short: what.words },
      kind: { words: say('类别', 'Category'), type: 'one of', options: helpCategories, listed: true },
    },
    claim: { unit },
    // A form replaces the earlier answers to all its fields. These two thus clear the unit and a rejected result.
    release: { reason, unit },
    rework: { reason, result: { ...resultForm.result, brought: true }, photos: { ...resultForm.photos, brought: true } },
    result: resultForm,
    check: { consent },
    ownResult: { ...resultForm, consent, unit },
    reason: { reason },
  },
  restrictsOpening: true,
  inner: ['release', 'rework'],
  tells: ['community', 'what', 'kind', 'unit', 'result', 'photos'],
  voiding: { remedy: remedies.decided },
  opens: { by: ['resident', 'community'], form: 'wish', state: 'POSTED', words: say('提交心愿', 'Wish posted') },
  states: {
    POSTED: { words: say('待审核', 'Awaiting review'), within: 'WISH-TIMES.check' },
    OPEN: { words: say('待认领', 'Open to claim'), shown, within: 'WISH-TIMES.shown', otherwise: 'lapse' },
    UNCLAIMED: { words: say('待社区办理', 'Unclaimed, with the community'), within: 'WISH-TIMES.longest' },
    CLAIMED: { words: say('已认领', 'Claimed'), shown, within: 'WISH-TIMES.longest' },
    DELIVERED: { words: say('待社区确认', 'Awaiting confirmation'), within: 'WISH-TIMES.check' },
    FULFILLED: { words: say('已实现', 'Fulfilled'), shown, within: 'WISH-TIMES.shown', otherwise: 'rest' },
    OVER: { words: say('已办结', 'Completed'), end: 'done' },
    DROPPED: { words: say('已终止', 'Terminated'), end: 'withdrawn' },
    WITHDRAWN: { words: say('已撤回', 'Withdrawn'), end: 'withdrawn' },
  },
  steps: {
    publish: { words: say('审核并发布', 'Approve and publish'), from: 'POSTED', by: 'community', to: 'OPEN', form: 'review', again: true },
    reject: { words: say('不予发布', 'Reject'), from: 'POSTED', by: 'community', to: 'DROPPED', form: 'reason' },
    // No office is on the side `unit` until it has claimed, so only the operation `claimWish` takes this step.
    claim: { words: say('认领', 'Claim'), from: 'OPEN', by: 'unit', to: 'CLAIMED', form: 'claim' },
    lapse: { words: say('期满无人认领', 'Not claimed in time'), from: 'OPEN', by: 'machine', to: 'UNCLAIMED' },
    fulfil: { words: say('社区办结', 'Fulfil as the community'), from: 'UNCLAIMED', by: 'community', to: fulfilled, form: 'ownResult' },
    repost: { words: say('重新发布', 'Publish again'), from: 'UNCLAIMED', by: 'community', to: 'OPEN', most: 2 },
    finish: { words: say('提交结果', 'Submit result'), from: 'CLAIMED', by: 'unit', to: 'DELIVERED', form: 'result' },
    release: {
      words: say('取消认领', 'Release claim'),
      from: 'CLAIMED',
      by: ['unit', 'community'],
      to: 'OPEN',
      form: 'release',
      anytime: true,
      most: 9,
    },
    confirm: { words: say('确认完成', 'Confirm result'), from: 'DELIVERED', by: 'community', to: fulfilled, form: 'check' },
    rework: { words: say('退回重办', 'Return for rework'), from: 'DELIVERED', by: 'community', to: 'CLAIMED', form: 'rework', most: 3 },
    rest: { words: say('公开期满', 'Publication ended'), from: 'FULFILLED', by: 'machine', to: 'OVER' },
    unpublish: { words: say('取消公开', 'Unpublish'), from: 'FULFILLED', by: ['resident', 'community'], to: 'OVER', anytime: true },
    withdraw: {
      words: say('撤回心愿', 'Withdraw wish'),
      from: ['POSTED', 'OPEN', 'UNCLAIMED', 'CLAIMED'],
      by: 'resident',
      to: 'WITHDRAWN',
      anytime: true,
      onSideEnd: true,
    },
    die: { ...deathOfApplicant, from: ['POSTED', 'OPEN', 'UNCLAIMED', 'CLAIMED'], to: 'DROPPED' },
    drop: {
      words: say('终止', 'Terminate'),
      from: ['OPEN', 'UNCLAIMED', 'CLAIMED'],
      by: 'community',
      to: 'DROPPED',
      form: 'reason',
      anytime: true,
    },
  },
  whole: [],
})
