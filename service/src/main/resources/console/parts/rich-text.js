import {pieces} from '../i18n/text.js';

/**
 * A text with elements in it: rich('access.prefix', {prefix: html`<${KeyName} … />`}). The text
 * decides where they stand, because languages differ.
 */
export const rich = pieces;
