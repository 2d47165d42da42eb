/** Makes `placeName` translate. The dictionary is 140 KB compressed, so an app imports this file with its English texts, and the phone never. */
import { pinyin } from 'pinyin-pro'
import { translatePlaceName } from '#contract/directory/placeNames'
import { setPlaceTranslator } from './placeName.ts'

setPlaceTranslator((name, form) => translatePlaceName(name, pinyin, form))
