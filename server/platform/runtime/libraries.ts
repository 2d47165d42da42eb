/**
 * Loads heavy libraries on first use, so that a start does not pay for them. Call a loader inside a function, never at the top of a file.
 * They use `require`, which caches and is synchronous. server/startupImports.slow.test.ts fails if a start loads one of these libraries.
 */
import { createRequire } from 'node:module'
import type * as fontkit from 'fontkit'
import type * as hucre from 'hucre'
import type * as mediabunny from 'mediabunny'
import type * as openidClient from 'openid-client'
import type pdfkit from 'pdfkit'
import type * as pinyin from 'pinyin-pro'
import type * as qrcode from 'qrcode'
import type sharp from 'sharp'
import type * as webPush from 'web-push'

const require = createRequire(import.meta.url)

export const loadFontkit = (): typeof fontkit => require('fontkit')
export const loadHucre = (): typeof hucre => require('hucre')
export const loadMediabunny = (): typeof mediabunny => require('mediabunny')
export const loadOpenidClient = (): typeof openidClient => require('openid-client')
export const loadPdfkit = (): typeof pdfkit => require('pdfkit')
export const loadPinyin = (): typeof pinyin => require('pinyin-pro')
export const loadQrcode = (): typeof qrcode => require('qrcode')
export const loadWebPush = (): typeof webPush => require('web-push')

let restrictedSharp: typeof sharp | undefined

/** Returns sharp with only the JPEG, PNG and WebP decoders, whatever type a file claims. A direct import would allow all decoders. */
export function loadSharp(): typeof sharp {
  if (restrictedSharp !== undefined) return restrictedSharp
  const library: typeof sharp = require('sharp')
  library.block({ operation: ['VipsForeignLoad'] })
  library.unblock({ operation: ['VipsForeignLoadJpeg', 'VipsForeignLoadPng', 'VipsForeignLoadWebp'] })
  restrictedSharp = library
  return library
}
