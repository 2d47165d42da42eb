/** The display name and logo that an installation shows in place of the product's own. */
import type { z } from 'zod'
import type { Branding, putDisplayName } from '#contract/administration/setup'
import type { BodyOf } from '#contract/operation'
import { assertUnchanged, type Context, type Node, assertNoTransaction, sql, validationError, loadSharp, versionOf } from '#platform'

/** The smallest size that browsers accept for a home-screen icon. */
const logoPixels = 192

export const getBranding = (ctx: Context): Promise<z.output<typeof Branding>> =>
  ctx.get(sql<z.output<typeof Branding>>`
    select display_name, brand_colour, left(encode(sha256(logo), 'hex'), 12) as logo_version,
      not exists (select from organisations.organisation) as needs_setup
    from setup.installation`)

/** Implements `displayNameHook`. */
export const getDisplayName = async (ctx: Context): Promise<string | null> =>
  (await ctx.get(sql<{ displayName: string | null }>`select display_name from setup.installation`)).displayName

/** Loads the logo. @throws DomainError NOT_FOUND when no logo was uploaded */
export const getLogo = async (ctx: Context): Promise<Buffer> =>
  (await ctx.get(sql<{ logo: Buffer }>`select logo from setup.installation where logo is not null`)).logo

/** Fits a picture into a transparent square PNG, without its metadata. @throws DomainError FILE_NOT_READABLE */
export async function resizeLogo(picture: Buffer): Promise<Buffer> {
  assertNoTransaction('a logo')
  const sharp = loadSharp()
  try {
    return await sharp(picture, { limitInputPixels: 25_000_000 })
      .autoOrient()
      .resize(logoPixels, logoPixels, { fit: 'contain', background: '#0000' })
      .png()
      .toBuffer()
  } catch {
    throw validationError(
      'FILE_NOT_READABLE',
      'body',
      '无法读取该图片。请上传 PNG、JPG 或 WebP 格式，长宽不超过 5000 像素。',
      'The picture cannot be read. Upload a PNG, JPG or WebP of at most 5000 by 5000 pixels.',
    )
  }
}

/** Saves the display name and colour, or the logo. @param logo null restores the product's own icon */
export async function saveBranding(
  ctx: Context,
  top: Node,
  change: { displayName: string; brandColour?: string | null | undefined } | { logo: Buffer | null },
): Promise<void> {
  const assignment = 'logo' in change ? sql`logo = ${change.logo}` : sql`display_name = ${change.displayName}`
  await ctx.query(sql`update setup.installation set ${assignment}`)
  if ('brandColour' in change) await ctx.query(sql`update setup.installation set brand_colour = ${change.brandColour}`)
  ctx.happened('setup.branding.changed', top, top.id)
}

const pickNameAndColour = ({ displayName, brandColour }: z.output<typeof Branding>) => ({ displayName, brandColour })

export const displayNameVersionOf = (branding: z.output<typeof Branding>): number => versionOf(pickNameAndColour(branding))

/** Saves the display name, and the colour if it is given. @throws DomainError STALE_VERSION */
export async function saveDisplayName(ctx: Context, top: Node, { version, ...change }: BodyOf<typeof putDisplayName>): Promise<void> {
  const read = async () => pickNameAndColour(await getBranding(ctx))
  const brandColour = change.brandColour === undefined ? (await read()).brandColour : change.brandColour
  await assertUnchanged(ctx, { key: 'display name', version, read, next: { ...change, brandColour } })
  await saveBranding(ctx, top, change)
}

/** Builds the web app manifest, which gives the home-screen shortcut its name and icon. Source: W3C Web Application Manifest. */
export function manifestOf({ displayName, logoVersion }: z.output<typeof Branding>, app: 'mobile' | 'console'): object {
  const [path, suffix] = app === 'console' ? ['/console', ' 办公'] : ['/', '']
  const name = `${displayName ?? '一公里'}${suffix}`
  const src = logoVersion === null ? '/icon-192.png' : `/api/branding/logo?version=${logoVersion}`
  const icons = [{ src, type: 'image/png', sizes: `${logoPixels}x${logoPixels}` }]
  return { id: path, name, short_name: name, lang: 'zh-CN', start_url: path, scope: path, display: 'standalone', icons }
}
